package zabra.network.tls;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Set;

/** Says whether an authority may sign the certificates of servers or of clients. */
public enum CertificateUse {
    SERVERS("2b06010505070301"),
    CLIENTS("2b06010505070302");

    /** The identifier 2.5.29.37.0, which stands for all uses. */
    private static final String ANY = "551d2500";

    private static final int TRUSTED = 0x30;
    private static final int REJECTED = 0xa0;

    private final String identifier;

    CertificateUse(String identifier) {
        this.identifier = identifier;
    }

    CertificateUse other() {
        return this == SERVERS ? CLIENTS : SERVERS;
    }

    /**
     * @param byName whether a list of trusted uses allows them
     */
    record Uses(Set<CertificateUse> allowed, boolean byName) {}

    /**
     * Reads what {@code openssl x509 -addtrust} and {@code -addreject} write behind a certificate.
     * Without such bytes, every use is allowed.
     */
    static Uses read(byte[] settings) throws IOException {
        Set<CertificateUse> allowed = EnumSet.allOf(CertificateUse.class);
        if (settings.length == 0) {
            return new Uses(allowed, false);
        }
        try {
            boolean byName = false;
            ByteBuffer lists = content(ByteBuffer.wrap(settings));
            while (lists.hasRemaining()) {
                int tag = lists.get(lists.position()) & 0xff;
                ByteBuffer list = content(lists);
                if (tag == TRUSTED) {
                    allowed.retainAll(named(list));
                    byName = true;
                } else if (tag == REJECTED) {
                    allowed.removeAll(named(list));
                }
            }
            return new Uses(allowed, byName);
        } catch (BufferUnderflowException e) {
            throw new IOException("the uses behind a certificate are damaged", e);
        }
    }

    private static Set<CertificateUse> named(ByteBuffer list) {
        Set<CertificateUse> named = EnumSet.noneOf(CertificateUse.class);
        while (list.hasRemaining()) {
            String identifier = HexFormat.of().formatHex(content(list).array());
            for (CertificateUse use : values()) {
                if (identifier.equals(ANY) || identifier.equals(use.identifier)) {
                    named.add(use);
                }
            }
        }
        return named;
    }

    /** Reads one element of DER, and returns its content. */
    private static ByteBuffer content(ByteBuffer in) {
        in.get();
        byte[] content = new byte[PrivateKeys.length(in)];
        in.get(content);
        return ByteBuffer.wrap(content);
    }
}
