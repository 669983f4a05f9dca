package zabra.network.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API over HTTPS, as in a pod. */
class KubernetesApiTest {
    private static X509Bundle authority() throws Exception {
        return new CertificateBuilder()
                .ecp256()
                .subject("CN=ca")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    @Test
    void trustsOnlyTheAuthorityOfTheCluster(@TempDir Path account) throws Exception {
        X509Bundle authority = authority();
        X509Bundle own =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=api")
                        .addSanIpAddress("127.0.0.1")
                        .buildIssuedBy(authority);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(own.toKeyManagerFactory().getKeyManagers(), null, null);
        HttpsServer server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext(
                "/", HttpHandlers.of(200, new Headers(), "{\"spec\":{\"replicas\":3}}"));
        server.start();
        try {
            Files.writeString(account.resolve("namespace"), "default");
            Files.writeString(account.resolve("token"), "token");
            KubernetesApi api =
                    new KubernetesApi(
                            "https://127.0.0.1:" + server.getAddress().getPort(), account);
            Files.writeString(account.resolve("ca.crt"), authority.getCertificatePEM());
            assertThat(api.replicas("zk")).isEqualTo(3);
            Files.writeString(account.resolve("ca.crt"), authority().getCertificatePEM());
            assertThatThrownBy(() -> api.replicas("zk")).isInstanceOf(SSLHandshakeException.class);
        } finally {
            server.stop(0);
        }
    }
}
