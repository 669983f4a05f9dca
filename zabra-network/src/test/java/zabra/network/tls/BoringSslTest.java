package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.util.ReferenceCountUtil;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(value = OS.LINUX, disabledReason = "the native library is only for Linux")
@Tag("slow")
final class BoringSslTest {
    @TempDir Path directory;

    private final List<SSLEngine> engines = new ArrayList<>();
    private TestStores stores;
    private Path authority;
    private NameRules names = NameRules.UNCHECKED;
    private long nanos;

    @BeforeEach
    void makeAuthority() throws Exception {
        stores = new TestStores(directory);
        authority = stores.write("ca.pem", stores.authority().getCertificatePEM());
    }

    @AfterEach
    void release() {
        engines.forEach(ReferenceCountUtil::release);
    }

    private TlsContext context(CertificateBuilder own, List<String> protocols, String... suites)
            throws Exception {
        TlsOptions mutual =
                TestStores.mutual(
                        stores.write(own.buildIssuedBy(stores.authority())), authority, names);
        TlsOptions options =
                new TlsOptions(
                                mutual.keys(),
                                mutual.trusted(),
                                protocols,
                                List.of(suites),
                                mutual.clientAuth(),
                                mutual.names(),
                                mutual.revocation(),
                                Optional.empty(),
                                Optional.empty(),
                                TlsOptions.Provider.JDK)
                        .withProvider(TlsOptions.Provider.BORING_SSL);
        return TlsContext.of(options, TlsFiles.read(options), () -> nanos);
    }

    private TlsContext context(String protocol, String... suites) throws Exception {
        return context(stores.certificate("CN=server"), List.of(protocol), suites);
    }

    private SSLEngine accept(TlsContext server, SSLEngine client) throws SSLException {
        SSLEngine engine = server.serverEngine("127.0.0.1", 2);
        engines.add(engine);
        Engines.connect(client, engine);
        return engine;
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.3, ecp256", "TLSv1.2, ecp256", "TLSv1.3, rsa2048", "TLSv1.2, rsa2048"})
    void servesAClientByItsCertificate(String protocol, CertificateBuilder.Algorithm key)
            throws Exception {
        TlsContext context = context(stores.certificate("CN=a").algorithm(key), List.of(protocol));
        SSLEngine server = accept(context, context.clientEngine("localhost", 1));
        assertThat(server).isInstanceOf(ReferenceCountedOpenSslEngine.class);
        assertThat(server.getSession().getProtocol()).isEqualTo(protocol);
        assertThat(nameOfClient(server)).isEqualTo("CN=a");
    }

    private static String nameOfClient(SSLEngine server) throws SSLException {
        X509Certificate own = (X509Certificate) server.getSession().getPeerCertificates()[0];
        return own.getSubjectX500Principal().getName();
    }

    /** The server checks the client's name in each full handshake, and in no resumed one. */
    @Test
    void aClientResumesItsSessionForTenMinutes() throws Exception {
        names = new NameRules(true, false, List.of(), false);
        TlsContext context =
                context(stores.certificate("CN=a").addSanDnsName("zk1"), List.of("TLSv1.3"));
        context.acceptMembers(List.of("zk1"));
        accept(context, context.clientEngine("localhost", 1));
        context.acceptMembers(List.of());

        nanos += Duration.ofMinutes(9).toNanos();
        assertThat(nameOfClient(accept(context, context.clientEngine("localhost", 1))))
                .isEqualTo("CN=a");
        nanos += Duration.ofMinutes(1).toNanos();
        assertThat(refusal(context, context.clientEngine("localhost", 1)))
                .isEqualTo(Refusal.Kind.WRONG_NAME);
    }

    private Refusal.Kind refusal(TlsContext server, SSLEngine client) {
        Throwable failure = catchThrowableOfType(SSLException.class, () -> accept(server, client));
        assertThat(failure).isNotNull();
        return Refusal.of(failure, Caller.CLIENT).orElseThrow().kind();
    }

    @Test
    void theLogNamesAnOldProtocol() throws Exception {
        assertThat(refusal(context("TLSv1.3"), context("TLSv1.2").clientEngine("localhost", 1)))
                .isEqualTo(Refusal.Kind.OLD_PROTOCOL);
    }

    @Test
    void theLogNamesMissingCipherSuites() throws Exception {
        TlsContext client = context("TLSv1.2", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");
        assertThat(refusal(context("TLSv1.2"), client.clientEngine("localhost", 1)))
                .isEqualTo(Refusal.Kind.NO_COMMON_CIPHERS);
    }

    @Test
    void theLogNamesTheAlertOfAClient() {
        SSLException alert =
                new SSLException(
                        "error:10000418:SSL routines:OPENSSL_internal:TLSV1_ALERT_UNKNOWN_CA");
        assertThat(Refusal.of(alert, Caller.CLIENT).orElseThrow().text())
                .startsWith("it ended the handshake: unknown_ca; check");
    }

    @Test
    void theJdkServesAPortWithChosenCipherSuites() throws Exception {
        TlsContext context = context("TLSv1.3", "TLS_AES_256_GCM_SHA384");
        assertThat(accept(context, context.clientEngine("localhost", 1)))
                .isNotInstanceOf(ReferenceCountedOpenSslEngine.class);
    }

    @Test
    void theJdkServesAKeyThatBoringSslCannotUse() throws Exception {
        TlsContext context =
                context(
                        stores.certificate("CN=a").algorithm(CertificateBuilder.Algorithm.ed25519),
                        List.of("TLSv1.3"));
        SSLEngine server = accept(context, context.clientEngine("localhost", 1));
        assertThat(server).isNotInstanceOf(ReferenceCountedOpenSslEngine.class);
        assertThat(nameOfClient(server)).isEqualTo("CN=a");
    }
}
