package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that change while they are in use. */
final class CertificatesTest {
    private static final Instant LATER = TestStores.NOW.plus(Duration.ofDays(90));

    @TempDir Path directory;

    private static String subject(Certificates certificates, TlsOptions options) {
        return certificates
                .of(options)
                .get()
                .certificates()
                .getFirst()
                .getSubjectX500Principal()
                .getName();
    }

    @Test
    void takesUpNewFilesAndKeepsTheOldOnesWhereTheNewAreBroken() throws Exception {
        TestStores stores = new TestStores(directory);
        Path file = stores.write(stores.issue("CN=first", LATER));
        TlsOptions options = TestStores.options(file, "");
        try (Certificates certificates = new Certificates(List.of(options), () -> TestStores.NOW)) {
            TlsContext first = certificates.of(options).get();
            certificates.look();
            assertThat(certificates.of(options).get()).isSameAs(first);

            Files.writeString(file, "half of a fi");
            certificates.look();
            assertThat(certificates.of(options).get()).isSameAs(first);
            Files.delete(file);
            certificates.look();
            assertThat(certificates.of(options).get()).isSameAs(first);

            stores.write(stores.issue("CN=second", LATER));
            certificates.look();
            assertThat(subject(certificates, options)).isEqualTo("CN=second");
        }
    }

    @Test
    void aFailedTrialDoesNotKeepACertificateUntilItsEnd() throws Exception {
        TestStores stores = new TestStores(directory);
        TlsOptions options = TestStores.options(stores.write(stores.issue("CN=first", LATER)), "");
        Instant[] now = {LATER.minusSeconds(60)};
        try (Certificates certificates = new Certificates(List.of(options), () -> now[0])) {
            certificates.tryFirst(options, (_, _) -> Optional.of("server 3 would refuse them"));
            stores.write(stores.issue("CN=second", LATER.plus(Duration.ofDays(90))));
            certificates.look();
            assertThat(subject(certificates, options)).isEqualTo("CN=first");

            now[0] = LATER.minusSeconds(20);
            certificates.look();
            assertThat(subject(certificates, options)).isEqualTo("CN=second");
        }
    }

    @Test
    void aClientsCertificateEndsWithTheAuthorityAboveIt() throws Exception {
        TestStores stores = new TestStores(directory);
        TlsContext port =
                TlsContext.read(
                        TestStores.mutual(
                                stores.write(stores.issue("CN=server", LATER)),
                                stores.write("ca.pem", stores.authority().getCertificatePEM()),
                                NameRules.UNCHECKED));
        X509Bundle between =
                stores.certificate("CN=between")
                        .setIsCertificateAuthority(true)
                        .notAfter(LATER)
                        .buildIssuedBy(stores.authority());
        X509Bundle client = stores.certificate("CN=client").buildIssuedBy(between);

        assertThat(new ShownCertificate(client.getCertificatePath(), port, () -> port).firstToEnd())
                .isEqualTo(between.getCertificate());
    }

    @Test
    void onlyTheTrustedAuthoritiesAboveTheServersCertificateCount() throws Exception {
        TestStores stores = new TestStores(directory);
        X509Bundle root = authority(stores, "CN=root", 30).buildSelfSigned();
        X509Bundle between = authority(stores, "CN=between", 60).buildIssuedBy(root);
        X509Bundle server = stores.certificate("CN=server").buildIssuedBy(between);
        String others =
                authority(stores, "CN=unrelated", 1).buildSelfSigned().getCertificatePEM()
                        + authority(stores, "CN=root", 2).buildSelfSigned().getCertificatePEM()
                        + authority(stores, "CN=root", 3)
                                .keyPair(root.getKeyPair())
                                .buildSelfSigned()
                                .getCertificatePEM();
        TlsOptions options =
                TestStores.mutual(
                        stores.write(
                                "own.pem", server.getPrivateKeyPEM() + server.getCertificatePEM()),
                        stores.write(
                                "ca.pem",
                                others + between.getCertificatePEM() + root.getCertificatePEM()),
                        NameRules.UNCHECKED);
        try (Certificates certificates = new Certificates(List.of(options), () -> TestStores.NOW)) {
            assertThat(certificates.signers())
                    .containsExactly(between.getCertificate(), root.getCertificate());
            assertThat(certificates.daysLeft()).isEqualTo(30);
        }
    }

    @Test
    void aRenewalMustSuitEachClientOfTheEarlierCertificate() throws Exception {
        TestStores stores = new TestStores(directory);
        X509Bundle between =
                current("CN=between")
                        .setIsCertificateAuthority(true)
                        .buildIssuedBy(
                                current("CN=root")
                                        .setIsCertificateAuthority(true)
                                        .buildSelfSigned());
        X509Bundle old = current("CN=server").buildIssuedBy(between);
        String above = between.getCertificatePEM();
        TlsContext earlier = context(stores, old, above);

        X509Bundle renewed = current("CN=server").buildIssuedBy(between);
        X509Bundle forClients =
                current("CN=server").addExtendedKeyUsageClientAuth().buildIssuedBy(between);
        X509Bundle otherKind = current("CN=server").rsa2048().buildIssuedBy(between);
        assertThat(
                        Stream.of(
                                        context(stores, renewed, above),
                                        context(stores, old, ""),
                                        context(stores, forClients, above),
                                        context(stores, otherKind, above))
                                .map(next -> next.stricterThan(earlier).isEmpty()))
                .containsExactly(true, false, false, false);
    }

    private static CertificateBuilder current(String name) {
        return new CertificateBuilder().ecp256().subject(name);
    }

    private static TlsContext context(TestStores stores, X509Bundle own, String above)
            throws Exception {
        String text = own.getPrivateKeyPEM() + own.getCertificatePEM() + above;
        return TlsContext.read(TestStores.options(stores.write("own.pem", text), ""));
    }

    private static CertificateBuilder authority(TestStores stores, String name, int days) {
        return stores.certificate(name)
                .setIsCertificateAuthority(true)
                .notAfter(TestStores.NOW.plus(Duration.ofDays(days)));
    }

    @Test
    void countsTheDaysUntilTheFirstExpires() throws Exception {
        TestStores stores = new TestStores(directory);
        Path file = stores.write(stores.issue("CN=server", LATER));
        Instant[] now = {TestStores.NOW};
        TlsOptions options = TestStores.options(file, "");
        try (Certificates certificates = new Certificates(List.of(options), () -> now[0])) {
            assertThat(certificates.daysLeft()).isEqualTo(90);
            now[0] = LATER.minusSeconds(1);
            assertThat(certificates.daysLeft()).isZero();
            now[0] = LATER.plusSeconds(1);
            assertThat(certificates.daysLeft()).isEqualTo(-1);
        }
    }
}
