package zabra.tools.certificates;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import zabra.network.tls.TlsContext;

/** Signs certificates with P-256 keys, as RFC 5280 describes them. It touches no file. */
record Authority(X509Certificate certificate, PrivateKey key) {
    private static final Duration VALIDITY = Duration.ofDays(3650);

    /** Another machine's clock may be behind. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    private static final SecureRandom RANDOM = new SecureRandom();

    static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    static Authority create(Instant now) throws IOException, GeneralSecurityException {
        KeyPair keys = newKeys();
        // Two authorities in one trust store need different names.
        X500Principal name =
                new X500Principal(
                        TlsContext.GENERATED_AUTHORITY
                                + HexFormat.of().toHexDigits(RANDOM.nextInt()));
        return new Authority(
                Encoder.load().authority(name, keys, now.minus(CLOCK_SKEW), now.plus(VALIDITY)),
                keys.getPrivate());
    }

    KeyPair keys() {
        return new KeyPair(certificate.getPublicKey(), key);
    }

    /** Whether the key belongs to the certificate. */
    boolean hasItsKey() throws GeneralSecurityException {
        if (!certificate.getPublicKey().getAlgorithm().equals(key.getAlgorithm())) {
            return false;
        }
        Signature signature = Signature.getInstance(Encoder.SIGNATURE);
        signature.initSign(key);
        signature.update(certificate.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(certificate.getEncoded());
        return signature.verify(signed);
    }

    /** The certificate ends with the authority's at the latest. */
    X509Certificate sign(Holder holder, PublicKey publicKey, Instant now, Duration validity)
            throws IOException, GeneralSecurityException {
        Instant end =
                Collections.min(List.of(now.plus(validity), certificate.getNotAfter().toInstant()));
        return Encoder.load().sign(certificate, key, holder, publicKey, now.minus(CLOCK_SKEW), end);
    }
}
