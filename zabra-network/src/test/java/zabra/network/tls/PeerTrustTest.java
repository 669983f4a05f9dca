package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.Test;

class PeerTrustTest {
    @Test
    void clientsOnThisMachineAreLocalhostWithoutALookUp() throws Exception {
        X509Certificate localhost = signed(named("alice").addSanDnsName("localhost"));
        assertThatCode(() -> check(localhost, "127.0.0.1")).doesNotThrowAnyException();
        assertThatCode(() -> check(localhost, "::1")).doesNotThrowAnyException();
        assertThatThrownBy(() -> check(localhost, "192.0.2.1"))
                .isInstanceOf(CertificateException.class)
                .hasRootCauseMessage("192.0.2.1");
    }

    @Test
    void aCertificateForAnotherPlaceIsRefused() throws Exception {
        X509Certificate elsewhere = signed(named("alice").addSanIpAddress("192.0.2.1"));
        assertThatCode(() -> check(elsewhere, "192.0.2.1")).doesNotThrowAnyException();
        assertThatThrownBy(() -> check(elsewhere, "127.0.0.1"))
                .isInstanceOf(CertificateException.class)
                .hasRootCauseMessage("127.0.0.1 (localhost)");
    }

    @Test
    void aMemberThatHasShownItsHostNameMustKeepIt() throws Exception {
        MemberNames members = new MemberNames();
        X509Certificate wrong = signed(named("alice"));
        X509Certificate right = signed(named("zk").addSanIpAddress("127.0.0.1"));
        assertThat(members.accept(wrong, "127.0.0.1", 1)).isTrue();
        assertThat(members.has(signed(named("alice")), right)).isTrue();
        assertThat(members.accept(right, "127.0.0.1", 1)).isTrue();
        assertThat(members.accept(wrong, "127.0.0.1", 1)).isFalse();
        assertThat(members.has(wrong, right)).isFalse();
    }

    @Test
    void aCallerNeedsAllNamesOfAMember() throws Exception {
        X509Certificate own = signed(named("all").addSanUriName("spiffe://site/zk"));
        X509Certificate other = signed(named("all").addSanUriName("spiffe://site/application"));
        assertThat(new MemberNames().has(own, own)).isTrue();
        assertThat(new MemberNames().has(other, own)).isFalse();
    }

    private static void check(X509Certificate certificate, String address) throws Exception {
        new PeerTrust(new AllAuthorities(), new NameRules(true, false, List.of(), false))
                .checkClientTrusted(
                        new X509Certificate[] {certificate},
                        "EC",
                        SSLContext.getDefault().createSSLEngine(address, 1));
    }

    private static CertificateBuilder named(String commonName) {
        return new CertificateBuilder()
                .ecp256()
                .setIsCertificateAuthority(true)
                .subject("CN=" + commonName);
    }

    private static X509Certificate signed(CertificateBuilder builder) throws Exception {
        return builder.buildSelfSigned().getCertificate();
    }

    /** Believes whoever signed a certificate: here only names matter. */
    private static final class AllAuthorities extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
