package zabra.network.tls;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;

/** The formats of files with keys and certificates. */
public enum StoreType {
    JKS,
    PKCS12,
    PEM,
    BCFKS;

    /** Begins a file that is neither text nor one of the binary formats' own marks. */
    private static final byte DER_SEQUENCE = 0x30;

    private static final byte JKS_MARK = (byte) 0xfe;

    /** By the name of the file; where that says nothing, by its first bytes. */
    static StoreType of(Path file, byte[] content) {
        String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "jks" -> JKS;
            case "p12", "pfx" -> PKCS12;
            case "pem" -> PEM;
            case "bcfks" -> BCFKS;
            default -> of(content);
        };
    }

    private static StoreType of(byte[] content) {
        return switch (content.length == 0 ? 0 : content[0]) {
            case DER_SEQUENCE -> PKCS12;
            case JKS_MARK -> JKS;
            default -> PEM;
        };
    }

    /** Whether it is text with keys or certificates, whatever the file is called. */
    static boolean isPem(byte[] content) {
        return new String(content, StandardCharsets.ISO_8859_1).contains("-----BEGIN ");
    }
}
