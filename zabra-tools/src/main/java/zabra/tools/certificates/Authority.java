package zabra.tools.certificates;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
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
    private static final String SIGNATURE = "SHA256withECDSA";
    private static final int KEY_ID_BYTES = 20;

    // The last numbers in the identifiers of extensions.
    private static final int SUBJECT_KEY_ID = 14;
    private static final int KEY_USAGE = 15;
    private static final int ALTERNATIVE_NAMES = 17;
    private static final int BASIC_CONSTRAINTS = 19;
    private static final int AUTHORITY_KEY_ID = 35;
    private static final int EXTENDED_KEY_USAGE = 37;

    private static final int SIGNS_HANDSHAKES = 0x80;
    private static final int SIGNS_CERTIFICATES_AND_LISTS = 0x06;

    static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    static Authority create(Instant now) throws GeneralSecurityException {
        KeyPair keys = newKeys();
        // Two authorities in one trust store need different names.
        X500Principal name =
                new X500Principal(
                        TlsContext.GENERATED_AUTHORITY
                                + HexFormat.of().toHexDigits(RANDOM.nextInt()));
        return selfSigned(
                name,
                keys,
                keyId(keys.getPublic()),
                validity(now.minus(CLOCK_SKEW), now.plus(VALIDITY)));
    }

    private static Authority selfSigned(
            X500Principal name, KeyPair keys, byte[] keyId, byte[] validity)
            throws GeneralSecurityException {
        byte[] extensions =
                Der.sequence(
                        extension(SUBJECT_KEY_ID, Der.octets(keyId)),
                        critical(
                                BASIC_CONSTRAINTS,
                                Der.sequence(Der.yes(), Der.integer(BigInteger.ZERO))),
                        critical(KEY_USAGE, Der.flags(SIGNS_CERTIFICATES_AND_LISTS)));
        return new Authority(
                encode(name, keys.getPrivate(), validity, name, keys.getPublic(), extensions),
                keys.getPrivate());
    }

    KeyPair keys() {
        return new KeyPair(certificate.getPublicKey(), key);
    }

    /** Whether the key belongs to the certificate. */
    boolean hasItsKey() throws GeneralSecurityException {
        Signature check = Signature.getInstance(SIGNATURE);
        byte[] text = certificate.getEncoded();
        if (!certificate.getPublicKey().getAlgorithm().equals(key.getAlgorithm())) {
            return false;
        }
        check.initVerify(certificate.getPublicKey());
        check.update(text);
        return check.verify(signature(key, text));
    }

    /** Release 0.5.0 has written the dates in a form that strict readers refuse. */
    boolean hasWrongDates() throws GeneralSecurityException {
        return !new String(certificate.getTBSCertificate(), StandardCharsets.ISO_8859_1)
                .contains(new String(ownValidity(), StandardCharsets.ISO_8859_1));
    }

    /** The same name, key, key identifier and dates, so that the certificates below stay valid. */
    Authority signedAgain() throws GeneralSecurityException {
        return selfSigned(certificate.getSubjectX500Principal(), keys(), ownKeyId(), ownValidity());
    }

    /** The certificate ends with the authority's at the latest. */
    X509Certificate sign(Holder holder, PublicKey publicKey, Instant now, Duration validity)
            throws GeneralSecurityException {
        Instant end =
                Collections.min(List.of(now.plus(validity), certificate.getNotAfter().toInstant()));
        boolean server = !holder.hosts().isEmpty();
        // Without an alternative name, a client's common name would count as a host name.
        List<String> names = server ? holder.hosts() : List.of("client.invalid");
        byte[] asServer = Der.identifier(1, 3, 6, 1, 5, 5, 7, 3, 1);
        byte[] asClient = Der.identifier(1, 3, 6, 1, 5, 5, 7, 3, 2);
        byte[] extensions =
                Der.sequence(
                        extension(SUBJECT_KEY_ID, Der.octets(keyId(publicKey))),
                        critical(BASIC_CONSTRAINTS, Der.sequence()),
                        critical(KEY_USAGE, Der.flags(SIGNS_HANDSHAKES)),
                        extension(
                                EXTENDED_KEY_USAGE,
                                server ? Der.sequence(asServer, asClient) : Der.sequence(asClient)),
                        extension(AUTHORITY_KEY_ID, Der.sequence(Der.implicit(0, ownKeyId()))),
                        extension(
                                ALTERNATIVE_NAMES,
                                Der.sequence(
                                        names.stream()
                                                .map(Authority::name)
                                                .toArray(byte[][]::new))));
        return encode(
                certificate.getSubjectX500Principal(),
                key,
                validity(now.minus(CLOCK_SKEW), end),
                new X500Principal(holder.subject()),
                publicKey,
                extensions);
    }

    private static byte[] name(String host) {
        return Holder.isAddress(host)
                ? Der.implicit(7, InetAddress.ofLiteral(host).getAddress())
                : Der.implicit(2, Der.ascii(host));
    }

    private static X509Certificate encode(
            X500Principal issuer,
            PrivateKey signer,
            byte[] validity,
            X500Principal subject,
            PublicKey key,
            byte[] extensions)
            throws GeneralSecurityException {
        byte[] algorithm = Der.sequence(Der.identifier(1, 2, 840, 10045, 4, 3, 2));
        byte[] signed =
                Der.sequence(
                        Der.explicit(0, Der.integer(BigInteger.TWO)),
                        Der.integer(new BigInteger(126, RANDOM).setBit(126)),
                        algorithm,
                        issuer.getEncoded(),
                        validity,
                        subject.getEncoded(),
                        key.getEncoded(),
                        Der.explicit(3, extensions));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(
                                new ByteArrayInputStream(
                                        Der.sequence(
                                                signed,
                                                algorithm,
                                                Der.bits(signature(signer, signed)))));
    }

    private static byte[] signature(PrivateKey key, byte[] text) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(SIGNATURE);
        signature.initSign(key);
        signature.update(text);
        return signature.sign();
    }

    private static byte[] extension(int number, byte[] value) {
        return Der.sequence(Der.identifier(2, 5, 29, number), Der.octets(value));
    }

    private static byte[] critical(int number, byte[] value) {
        return Der.sequence(Der.identifier(2, 5, 29, number), Der.yes(), Der.octets(value));
    }

    private static byte[] validity(Instant start, Instant end) {
        return Der.sequence(Der.time(start), Der.time(end));
    }

    private byte[] ownValidity() {
        return validity(
                certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
    }

    private byte[] ownKeyId() throws GeneralSecurityException {
        // The JDK returns the identifier inside two octet strings.
        byte[] wrapped = certificate.getExtensionValue("2.5.29." + SUBJECT_KEY_ID);
        return wrapped == null
                ? keyId(certificate.getPublicKey())
                : Arrays.copyOfRange(wrapped, 4, wrapped.length);
    }

    private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(
                MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), KEY_ID_BYTES);
    }
}
