package zabra.tools.certificates.bouncy;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import zabra.tools.certificates.Encoder;
import zabra.tools.certificates.Holder;

/** Encodes with Bouncy Castle, and signs with the JDK's providers. */
public final class BouncyEncoder implements Encoder {
    private static final int KEY_ID_BYTES = 20;

    private final SecureRandom random = new SecureRandom();
    private final JcaX509CertificateConverter converter = new JcaX509CertificateConverter();

    @Override
    public X509Certificate authority(X500Principal name, KeyPair keys, Instant start, Instant end)
            throws IOException, GeneralSecurityException {
        return selfSigned(
                begin(name, name, keys.getPublic(), keyId(keys.getPublic()), start, end),
                keys.getPrivate());
    }

    @Override
    public X509Certificate signAgain(X509Certificate authority, PrivateKey key)
            throws IOException, GeneralSecurityException {
        X500Principal name = authority.getSubjectX500Principal();
        return selfSigned(
                begin(
                        name,
                        name,
                        authority.getPublicKey(),
                        keyId(authority),
                        authority.getNotBefore().toInstant(),
                        authority.getNotAfter().toInstant()),
                key);
    }

    private X509Certificate selfSigned(X509v3CertificateBuilder draft, PrivateKey key)
            throws IOException, GeneralSecurityException {
        draft.addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(
                        Extension.keyUsage,
                        true,
                        new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return finish(draft, key);
    }

    @Override
    public X509Certificate sign(
            X509Certificate authority,
            PrivateKey signer,
            Holder holder,
            PublicKey key,
            Instant start,
            Instant end)
            throws IOException, GeneralSecurityException {
        boolean server = !holder.hosts().isEmpty();
        // Without an alternative name, a client's common name would count as a host name.
        List<String> hosts = server ? holder.hosts() : List.of("client.invalid");
        GeneralName[] names = hosts.stream().map(BouncyEncoder::name).toArray(GeneralName[]::new);
        KeyPurposeId[] uses =
                server
                        ? new KeyPurposeId[] {
                            KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                        }
                        : new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth};
        X500Principal subject = new X500Principal(holder.subject());
        X509v3CertificateBuilder draft =
                begin(authority.getSubjectX500Principal(), subject, key, keyId(key), start, end);
        draft.addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(uses))
                .addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new AuthorityKeyIdentifier(keyId(authority)))
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        return finish(draft, signer);
    }

    private static GeneralName name(String host) {
        return Holder.isAddress(host)
                ? new GeneralName(
                        GeneralName.iPAddress,
                        new DEROctetString(InetAddress.ofLiteral(host).getAddress()))
                : new GeneralName(GeneralName.dNSName, host);
    }

    private X509v3CertificateBuilder begin(
            X500Principal issuer,
            X500Principal subject,
            PublicKey key,
            byte[] keyId,
            Instant start,
            Instant end)
            throws IOException {
        return new X509v3CertificateBuilder(
                        X500Name.getInstance(issuer.getEncoded()),
                        new BigInteger(126, random).setBit(126),
                        time(start),
                        time(end),
                        X500Name.getInstance(subject.getEncoded()),
                        SubjectPublicKeyInfo.getInstance(key.getEncoded()))
                .addExtension(
                        Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId));
    }

    private X509Certificate finish(X509v3CertificateBuilder draft, PrivateKey signer)
            throws GeneralSecurityException {
        try {
            return converter.getCertificate(
                    draft.build(new JcaContentSignerBuilder(SIGNATURE).build(signer)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }

    private static Time time(Instant instant) {
        return new Time(Date.from(instant), Locale.ROOT);
    }

    private static byte[] keyId(X509Certificate authority) throws GeneralSecurityException {
        SubjectKeyIdentifier own =
                SubjectKeyIdentifier.fromExtensions(
                        Certificate.getInstance(authority.getEncoded())
                                .getTBSCertificate()
                                .getExtensions());
        return own == null ? keyId(authority.getPublicKey()) : own.getKeyIdentifier();
    }

    private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(
                MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), KEY_ID_BYTES);
    }

    @Override
    public boolean hasWrongDates(X509Certificate certificate) throws GeneralSecurityException {
        Certificate written = Certificate.getInstance(certificate.getEncoded());
        return !written.getStartDate().equals(time(certificate.getNotBefore().toInstant()))
                || !written.getEndDate().equals(time(certificate.getNotAfter().toInstant()));
    }

    @Override
    public String text(X509Certificate certificate) throws IOException, GeneralSecurityException {
        return block("CERTIFICATE", certificate.getEncoded());
    }

    /** The JDK leaves out the public key, which RFC 5915 asks for, and GnuTLS and rustls need. */
    @Override
    public String text(KeyPair keys) throws IOException {
        ECPrivateKey key = (ECPrivateKey) keys.getPrivate();
        SubjectPublicKeyInfo open = SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded());
        var both =
                new org.bouncycastle.asn1.sec.ECPrivateKey(
                        key.getParams().getOrder().bitLength(),
                        key.getS(),
                        open.getPublicKeyData(),
                        null);
        return block(
                "PRIVATE KEY",
                new PrivateKeyInfo(open.getAlgorithm(), both).getEncoded(ASN1Encoding.DER));
    }

    private static String block(String label, byte[] encoded) throws IOException {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(label, encoded));
        }
        return text.toString();
    }
}
