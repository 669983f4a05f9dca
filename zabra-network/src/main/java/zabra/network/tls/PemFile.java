package zabra.network.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The certificates and keys in a text file, between lines {@code -----BEGIN …-----} and {@code
 * -----END …-----}. What stands around them, and blocks of another kind, mean nothing.
 */
final class PemFile {
    private static final Pattern BLOCK =
            Pattern.compile(
                    "-----BEGIN ([A-Z0-9 ]+)-----([^-]*+(?:-(?!----)[^-]*+)*+)-----END \\1-----");

    private final List<X509Certificate> certificates = new ArrayList<>();
    private final List<PrivateKey> keys = new ArrayList<>();

    private PemFile() {}

    /**
     * @param password of encrypted keys; null to read only the certificates
     * @throws IOException where a block is damaged or a key cannot be decrypted
     */
    static PemFile read(byte[] content, char[] password)
            throws IOException, GeneralSecurityException {
        PemFile file = new PemFile();
        Matcher block = BLOCK.matcher(new String(content, StandardCharsets.ISO_8859_1));
        while (block.find()) {
            String kind = block.group(1);
            if (kind.endsWith("CERTIFICATE")) {
                file.certificates.add(certificate(bytes(kind, block.group(2))));
            } else if (kind.endsWith("PRIVATE KEY") && password != null) {
                if (block.group(2).contains("ENCRYPTED")) {
                    throw new IOException(
                            "its key is encrypted in an old format; convert it: openssl pkcs8"
                                    + " -topk8");
                }
                file.keys.add(PrivateKeys.read(kind, bytes(kind, block.group(2)), password));
            }
        }
        return file;
    }

    private static byte[] bytes(String kind, String text) throws IOException {
        try {
            return Base64.getMimeDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new IOException("the block " + kind + " is damaged", e);
        }
    }

    private static X509Certificate certificate(byte[] der) throws GeneralSecurityException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(der));
    }

    List<X509Certificate> certificates() {
        return certificates;
    }

    List<PrivateKey> keys() {
        return keys;
    }
}
