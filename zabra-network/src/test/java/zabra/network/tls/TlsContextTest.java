package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.X509Bundle;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsContextTest {
    private static final String GOOD = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";

    /** Of lists for older versions of Java: this one has it no more. */
    private static final String OLD = "SSL_RSA_WITH_RC4_128_MD5";

    @TempDir Path directory;

    private TlsContext with(String... cipherSuites) throws Exception {
        TestStores stores = new TestStores(directory);
        Path keys = stores.write(stores.issue("CN=server", TestStores.NOW.plusSeconds(1)));
        TlsOptions all = TestStores.options(keys, "");
        return TlsContext.read(
                new TlsOptions(
                        all.keys(),
                        all.trusted(),
                        all.protocols(),
                        List.of(cipherSuites),
                        all.clientAuth(),
                        all.names(),
                        all.revocation(),
                        Optional.empty(),
                        Optional.empty(),
                        TlsOptions.Provider.JDK));
    }

    @Test
    void aCipherSuiteThatJavaNoLongerHasIsLeftOut() throws Exception {
        assertThat(with(OLD, GOOD).serverEngine("127.0.0.1", 1).getEnabledCipherSuites())
                .containsExactly(GOOD);
    }

    @Test
    void aListOfWhichNothingIsLeftIsRefused() {
        assertThatThrownBy(() -> with(OLD))
                .isInstanceOf(TlsException.class)
                .hasMessageContaining("ciphersuites: this Java has none of [" + OLD + "]");
    }

    @Test
    void separateStoresServeOneDirectionEach(@TempDir Path other) throws Exception {
        TestStores servers = new TestStores(directory);
        TestStores callers = new TestStores(other);
        Path keys =
                servers.write(servers.certificate("CN=server").buildIssuedBy(servers.authority()));
        Optional<StoreOptions> clientKeys =
                store(
                        callers.write(
                                callers.certificate("CN=caller")
                                        .buildIssuedBy(callers.authority())));
        TlsOptions common =
                TestStores.mutual(
                        keys,
                        servers.write("ca.pem", servers.authority().getCertificatePEM()),
                        NameRules.UNCHECKED);
        Optional<StoreOptions> serverTrusted =
                store(callers.write("ca.pem", callers.authority().getCertificatePEM()));
        TlsContext both = separate(common, clientKeys, serverTrusted);
        assertThat(both.faults(List.of())).isEmpty();
        assertThat(callerOf(both)).isEqualTo("CN=caller");
        for (TlsContext half :
                List.of(
                        separate(common, clientKeys, Optional.empty()),
                        separate(common, Optional.empty(), serverTrusted))) {
            assertThat(half.faults(List.of())).hasSize(1);
            assertThatThrownBy(() -> callerOf(half)).isInstanceOf(SSLException.class);
        }
    }

    @Test
    void revocationIsCheckedWithTheTrustStoreOfTheJvm() throws Exception {
        TestStores stores = new TestStores(directory);
        Path keys = stores.write(stores.certificate("CN=server").buildIssuedBy(stores.authority()));
        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", stores.authority().getCertificate());
        Path file = directory.resolve("cacerts");
        try (OutputStream out = Files.newOutputStream(file)) {
            trusted.store(out, new char[0]);
        }
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty("javax.net.ssl.trustStore", file.toString());
        System.clearProperty("javax.net.ssl.trustStorePassword");
        try {
            TlsOptions plain = TestStores.options(keys, "");
            assertThat(TlsContext.read(plain).faults(List.of())).isEmpty();
            TlsOptions checked =
                    new TlsOptions(
                            plain.keys(),
                            plain.trusted(),
                            plain.protocols(),
                            List.of(),
                            plain.clientAuth(),
                            plain.names(),
                            TlsOptions.Revocation.LIST,
                            Optional.empty(),
                            Optional.empty(),
                            TlsOptions.Provider.JDK);
            assertThat(TlsContext.read(checked).faults(List.of()))
                    .singleElement()
                    .asString()
                    .contains("revocation");
        } finally {
            System.setProperties(before);
        }
    }

    @Test
    void aKeyWithAnotherPasswordIsLeftOut() throws Exception {
        TestStores stores = new TestStores(directory);
        X509Bundle bundle = stores.certificate("CN=server").buildIssuedBy(stores.authority());
        char[] password = "secret".toCharArray();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        PrivateKey key = bundle.getKeyPair().getPrivate();
        keys.setKeyEntry("first", key, password, bundle.getCertificatePath());
        keys.setKeyEntry("second", key, "other".toCharArray(), bundle.getCertificatePath());
        Path file = directory.resolve("keys.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            keys.store(out, password);
        }
        assertThatCode(TlsContext.read(TestStores.options(file, "secret"))::tryHandshake)
                .doesNotThrowAnyException();
    }

    @Test
    void aReturningCallerResumesItsSessionAndKeepsItsName() throws Exception {
        TestStores stores = new TestStores(directory);
        Path keys = stores.write(stores.certificate("CN=server").buildIssuedBy(stores.authority()));
        Path authority = stores.write("ca.pem", stores.authority().getCertificatePEM());
        TlsContext context =
                TlsContext.read(TestStores.mutual(keys, authority, NameRules.UNCHECKED));
        SSLEngine first = context.serverEngine("127.0.0.1", 2);
        SSLEngine second = context.serverEngine("127.0.0.1", 3);
        Engines.connect(context.clientEngine("localhost", 1), first);
        second.setEnableSessionCreation(false);
        Engines.connect(context.clientEngine("localhost", 1), second);
        assertThat(second.getSession().getPeerPrincipal().getName()).isEqualTo("CN=server");
    }

    private static Optional<StoreOptions> store(Path file) {
        return Optional.of(StoreOptions.of("store", file));
    }

    private static TlsContext separate(
            TlsOptions common, Optional<StoreOptions> keys, Optional<StoreOptions> trusted)
            throws TlsException {
        return TlsContext.read(
                new TlsOptions(
                        common.keys(),
                        common.trusted(),
                        common.protocols(),
                        List.of(),
                        common.clientAuth(),
                        common.names(),
                        common.revocation(),
                        keys,
                        trusted,
                        TlsOptions.Provider.JDK));
    }

    /** Connects a context to itself, and returns whom the accepting side sees. */
    private static String callerOf(TlsContext context) throws SSLException {
        SSLEngine server = context.serverEngine("127.0.0.1", 2);
        Engines.connect(context.clientEngine("localhost", 1), server);
        return server.getSession().getPeerPrincipal().getName();
    }
}
