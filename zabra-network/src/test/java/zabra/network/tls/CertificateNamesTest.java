package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.Test;
import zabra.protocol.CertificateHosts;

/** As ZooKeeper 3.9.5 was seen to judge the same certificates. */
class CertificateNamesTest {
    @Test
    void aHostIsNamedByItsNameOrAStar() throws Exception {
        assertThat(CertificateNames.has(named("zk1.example.com"), "ZK1.example.com")).isTrue();
        assertThat(CertificateNames.has(named("zk1.example.com"), "zk2.example.com")).isFalse();
        assertThat(CertificateNames.has(named("*.example.com"), "zk1.example.com")).isTrue();
        assertThat(CertificateNames.has(named("zk*.example.com"), "zk1.example.com")).isTrue();
        assertThat(CertificateNames.has(named("zk*.example.com"), "a.example.com")).isFalse();
    }

    @Test
    void aStarStandsForOnePartOnly() throws Exception {
        assertThat(CertificateNames.has(named("*.example.com"), "a.zk1.example.com")).isFalse();
        assertThat(CertificateNames.has(named("*.example.com"), "example.com")).isFalse();
        assertThat(CertificateNames.has(named("z*z.example.com"), "z.example.com")).isFalse();
        assertThat(CertificateNames.has(named("zk1.*.com"), "zk1.example.com")).isFalse();
        assertThat(CertificateNames.has(named("*.example.com"), "localhost")).isFalse();
        assertThat(CertificateNames.has(named("*"), "localhost")).isFalse();
    }

    @Test
    void theCommonNameCountsOnlyWhereThereIsNoOther() throws Exception {
        X509Certificate old = named("zk1.example.com");
        assertThat(CertificateHosts.of(old)).containsExactly("zk1.example.com");
        assertThat(CertificateNames.has(old, "10.0.0.1")).isFalse();

        X509Certificate host = signed(subject("zk1.example.com").addSanDnsName("zk1.example.org"));
        assertThat(CertificateNames.has(host, "zk1.example.com")).isFalse();
        assertThat(CertificateNames.has(host, "zk1.example.org")).isTrue();

        X509Certificate address = signed(subject("zk1.example.com").addSanIpAddress("10.0.0.1"));
        assertThat(CertificateNames.has(address, "zk1.example.com")).isFalse();
        assertThat(CertificateNames.has(address, "10.0.0.1")).isTrue();
    }

    private static X509Certificate named(String commonName) throws Exception {
        return signed(subject(commonName));
    }

    private static CertificateBuilder subject(String commonName) {
        return new CertificateBuilder()
                .ecp256()
                .setIsCertificateAuthority(true)
                .subject("CN=" + commonName + ",OU=Servers,O=Example");
    }

    private static X509Certificate signed(CertificateBuilder builder) throws Exception {
        return builder.buildSelfSigned().getCertificate();
    }
}
