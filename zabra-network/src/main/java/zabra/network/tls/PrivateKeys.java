package zabra.network.tls;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Private keys as text files have them: PKCS #8, which the JDK reads, and the older forms for RSA
 * and elliptic curves, which become PKCS #8 by a head that says what they are.
 */
final class PrivateKeys {
    private static final List<String> ALGORITHMS =
            List.of("RSA", "EC", "EdDSA", "RSASSA-PSS", "DSA");

    private static final int INTEGER = 0x02;
    private static final int OCTETS = 0x04;
    private static final int SEQUENCE = 0x30;
    private static final int CURVE = 0xa0;

    private static final byte[] VERSION = {INTEGER, 1, 0};

    /** The algorithm 1.2.840.113549.1.1.1 with no parameters. */
    private static final byte[] RSA = {
        SEQUENCE, 13, 6, 9, 42, (byte) 134, 72, (byte) 134, (byte) 247, 13, 1, 1, 1, 5, 0
    };

    /** The algorithm 1.2.840.10045.2.1, whose parameter is the curve. */
    private static final byte[] ELLIPTIC = {6, 7, 42, (byte) 134, 72, (byte) 206, 61, 2, 1};

    private PrivateKeys() {}

    /**
     * @param kind what the block is called: {@code PRIVATE KEY}, {@code RSA PRIVATE KEY}
     */
    static PrivateKey read(String kind, byte[] der, char[] password)
            throws IOException, GeneralSecurityException {
        return switch (kind) {
            case "PRIVATE KEY" -> key(new PKCS8EncodedKeySpec(der));
            case "ENCRYPTED PRIVATE KEY" -> key(decrypted(der, password));
            case "RSA PRIVATE KEY" ->
                    key(
                            new PKCS8EncodedKeySpec(
                                    element(SEQUENCE, VERSION, RSA, element(OCTETS, der))));
            case "EC PRIVATE KEY" ->
                    key(
                            new PKCS8EncodedKeySpec(
                                    element(
                                            SEQUENCE,
                                            VERSION,
                                            element(SEQUENCE, ELLIPTIC, curve(der)),
                                            element(OCTETS, der))));
            default -> throw new IOException("a " + kind + " is not understood");
        };
    }

    /** Whether the certificate's public key is the other half of this one. */
    static boolean belongs(PrivateKey key, Certificate certificate)
            throws GeneralSecurityException {
        if (key instanceof RSAKey own) {
            return certificate.getPublicKey() instanceof RSAKey other
                    && own.getModulus().equals(other.getModulus());
        }
        String algorithm =
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "DSA" -> "SHA256withDSA";
                    default -> key.getAlgorithm();
                };
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(VERSION);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(VERSION);
            return signature.verify(signed);
        } catch (InvalidKeyException | SignatureException e) {
            return false;
        }
    }

    private static PrivateKey key(PKCS8EncodedKeySpec spec) throws GeneralSecurityException {
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(spec);
            } catch (InvalidKeySpecException e) {
                // A key of another algorithm.
            }
        }
        throw new InvalidKeySpecException(
                "the key is damaged, or of a type that this Java does not support");
    }

    private static PKCS8EncodedKeySpec decrypted(byte[] der, char[] password)
            throws IOException, GeneralSecurityException {
        EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(der);
        // Of the newer schemes only the parameters know the name that the JDK has for them.
        String algorithm =
                info.getAlgName().startsWith("PBES2") || info.getAlgName().startsWith("1.2.")
                        ? String.valueOf(info.getAlgParameters())
                        : info.getAlgName();
        SecretKey secret =
                SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password));
        try {
            return info.getKeySpec(secret);
        } catch (InvalidKeyException e) {
            throw (UnrecoverableKeyException)
                    new UnrecoverableKeyException("wrong password").initCause(e);
        }
    }

    /** The name of the curve, which stands behind version and number. */
    private static byte[] curve(byte[] der) throws IOException {
        try {
            return curve(ByteBuffer.wrap(der));
        } catch (BufferUnderflowException e) {
            throw new IOException("the key is cut short", e);
        }
    }

    private static byte[] curve(ByteBuffer in) throws IOException {
        if (in.get() == SEQUENCE) {
            length(in);
            while (in.hasRemaining()) {
                int tag = in.get() & 0xff;
                byte[] value = new byte[length(in)];
                in.get(value);
                if (tag == CURVE) {
                    return value;
                }
            }
        }
        throw new IOException("the key does not name its curve; convert it: openssl pkcs8 -topk8");
    }

    /** Reads the length of an element of DER. */
    static int length(ByteBuffer in) {
        int length = in.get() & 0xff;
        if (length > 0x80) {
            int bytes = length & 0x7f;
            length = 0;
            for (int i = 0; i < bytes && length < 1 << 16; i++) {
                length = (length << 8) | (in.get() & 0xff);
            }
        }
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return length;
    }

    private static byte[] element(int tag, byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        ByteBuffer out = ByteBuffer.allocate(length + 4).put((byte) tag);
        if (length < 0x80) {
            out.put((byte) length);
        } else {
            out.put((byte) 0x82).putShort((short) length);
        }
        for (byte[] part : parts) {
            out.put(part);
        }
        byte[] element = new byte[out.position()];
        out.flip().get(element);
        return element;
    }
}
