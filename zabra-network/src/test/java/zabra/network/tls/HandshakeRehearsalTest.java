package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.netty.pkitesting.CertificateBuilder.Algorithm;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HandshakeRehearsalTest {
    @TempDir Path directory;

    /**
     * The server's trust store lacks its own authority, and the certificate is only for servers.
     */
    @ParameterizedTest
    @CsvSource({"ecp256, TLSv1.3", "ecp384, TLSv1.2", "rsa2048, TLSv1.2", "ed25519, TLSv1.3"})
    void handshakesFinishAndEncryptWithAnyKey(Algorithm key, String protocol) throws Exception {
        TestStores stores = new TestStores(directory);
        Path keys =
                stores.write(
                        stores.certificate("CN=server")
                                .algorithm(key)
                                .addExtendedKeyUsageServerAuth()
                                .buildIssuedBy(stores.authority()));
        TlsOptions usual = TestStores.options(keys, "");
        HandshakeRehearsal rehearsal =
                new HandshakeRehearsal(
                        TlsContext.read(
                                new TlsOptions(
                                        usual.keys(),
                                        usual.trusted(),
                                        List.of(protocol),
                                        List.of(),
                                        ClientAuth.NEED,
                                        usual.names(),
                                        usual.revocation(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        TlsOptions.Provider.JDK)));

        for (int i = 0; i < 2; i++) {
            assertThatCode(rehearsal::runOne).doesNotThrowAnyException();
        }
        assertThat(rehearsal.encrypt(10)).isEqualTo(2_560);
    }
}
