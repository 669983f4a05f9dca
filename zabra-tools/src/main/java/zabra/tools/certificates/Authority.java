package zabra.tools.certificates;

import java.math.BigInteger;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.wildfly.security.x500.GeneralName;
import org.wildfly.security.x500.X500;
import org.wildfly.security.x500.cert.AuthorityKeyIdentifierExtension;
import org.wildfly.security.x500.cert.BasicConstraintsExtension;
import org.wildfly.security.x500.cert.ExtendedKeyUsageExtension;
import org.wildfly.security.x500.cert.KeyUsage;
import org.wildfly.security.x500.cert.KeyUsageExtension;
import org.wildfly.security.x500.cert.SubjectAlternativeNamesExtension;
import org.wildfly.security.x500.cert.SubjectKeyIdentifierExtension;
import org.wildfly.security.x500.cert.X509CertificateBuilder;
import org.wildfly.security.x500.cert.util.KeyUtil;

/** Signs certificates with P-256 keys. It touches no file. */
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

    static Authority create(Instant now) throws GeneralSecurityException {
        KeyPair keys = newKeys();
        // Two authorities in one trust store need different names.
        X500Principal name =
                new X500Principal(
                        "CN=Zabra authority " + HexFormat.of().toHexDigits(RANDOM.nextInt()));
        return new Authority(
                builder(name, keys.getPublic(), now, now.plus(VALIDITY))
                        .setIssuerDn(name)
                        .setSigningKey(keys.getPrivate())
                        .addExtension(new BasicConstraintsExtension(true, true, 0))
                        .addExtension(
                                new KeyUsageExtension(true, KeyUsage.keyCertSign, KeyUsage.cRLSign))
                        .build(),
                keys.getPrivate());
    }

    /** The certificate ends with the authority's at the latest. */
    X509Certificate sign(Holder holder, PublicKey publicKey, Instant now, Duration validity)
            throws GeneralSecurityException {
        Instant end =
                Collections.min(List.of(now.plus(validity), certificate.getNotAfter().toInstant()));
        boolean server = !holder.hosts().isEmpty();
        // Without an alternative name, a client's common name would count as a host name.
        List<GeneralName> names =
                server
                        ? holder.hosts().stream().map(Authority::name).toList()
                        : List.of(new GeneralName.DNSName("client.invalid"));
        X509Certificate signed =
                builder(new X500Principal(holder.subject()), publicKey, now, end)
                        .setIssuerDn(certificate.getSubjectX500Principal())
                        .setSigningKey(key)
                        .addExtension(new BasicConstraintsExtension(true, false, -1))
                        .addExtension(new KeyUsageExtension(true, KeyUsage.digitalSignature))
                        .addExtension(
                                new ExtendedKeyUsageExtension(
                                        false,
                                        server
                                                ? List.of(
                                                        X500.OID_KP_SERVER_AUTH,
                                                        X500.OID_KP_CLIENT_AUTH)
                                                : List.of(X500.OID_KP_CLIENT_AUTH)))
                        .addExtension(
                                new AuthorityKeyIdentifierExtension(
                                        KeyUtil.getKeyIdentifier(certificate.getPublicKey()),
                                        null,
                                        null))
                        .addExtension(new SubjectAlternativeNamesExtension(false, names))
                        .build();
        signed.verify(certificate.getPublicKey());
        return signed;
    }

    private static GeneralName name(String host) {
        return Holder.isAddress(host)
                ? new GeneralName.IPAddress(InetAddress.ofLiteral(host).getAddress())
                : new GeneralName.DNSName(host);
    }

    private static X509CertificateBuilder builder(
            X500Principal subject, PublicKey key, Instant now, Instant end) {
        return new X509CertificateBuilder()
                .setSerialNumber(new BigInteger(126, RANDOM).setBit(126))
                .setSubjectDn(subject)
                .setPublicKey(key)
                .setSignatureAlgorithmName("SHA256withECDSA")
                .setNotValidBefore(time(now.minus(CLOCK_SKEW)))
                .setNotValidAfter(time(end))
                .addExtension(new SubjectKeyIdentifierExtension(KeyUtil.getKeyIdentifier(key)));
    }

    private static ZonedDateTime time(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).atZone(ZoneOffset.UTC);
    }
}
