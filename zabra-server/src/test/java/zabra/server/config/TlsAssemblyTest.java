package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.network.quorum.QuorumTlsOptions;
import zabra.network.tls.ClientAuth;
import zabra.network.tls.NameRules;
import zabra.network.tls.PortMode;
import zabra.network.tls.TlsOptions;
import zabra.peer.network.JoinRule;
import zabra.server.serving.ensemble.JoinSettings;

final class TlsAssemblyTest {
    private static final String[] THREE_LINES = {
        "tls.certificate=/etc/zk1.crt", "tls.key=/etc/zk1.key", "tls.authority=/etc/ca.crt"
    };

    @TempDir Path data;

    private ReadConfig reading(String... lines) {
        return new ReadConfig(data).lines(lines);
    }

    private ServerConfig member(String... lines) throws Exception {
        Files.writeString(data.resolve("myid"), "1\n");
        List<String> all = new ArrayList<>(Arrays.asList(lines));
        all.addAll(
                List.of(
                        "initLimit=10",
                        "syncLimit=5",
                        "server.1=zk1:2888:3888",
                        "server.2=zk2:2888:3888",
                        "server.3=zk3:2888:3888"));
        return new ReadConfig(data)
                .text("dataDir=" + data + "\nclientPort=2181\n" + String.join("\n", all))
                .config();
    }

    private static String[] with(String[] lines, String... more) {
        List<String> all = new ArrayList<>(Arrays.asList(lines));
        all.addAll(Arrays.asList(more));
        return all.toArray(String[]::new);
    }

    private static QuorumTlsOptions between(ServerConfig config) {
        return config.ensemble().orElseThrow().ports().tls().orElseThrow();
    }

    @Test
    void certificatesBetweenServersDoNotOpenTheQuorumPortWhereClientsMustLogIn() throws Exception {
        List<String> lines = new ArrayList<>(List.of(THREE_LINES));
        assertThat(JoinSettings.rule(member(THREE_LINES))).isEqualTo(JoinRule.ANY);
        lines.addAll(List.of("enforce.auth.enabled=true", "enforce.auth.schemes=digest"));
        assertThat(JoinSettings.rule(member(lines.toArray(String[]::new))))
                .isEqualTo(JoinRule.LISTED_NUMBERS);
    }

    @Test
    void onlyTheClientPortsUseTheChosenProvider() throws Exception {
        ServerConfig config = member(with(THREE_LINES, "tls.boringSsl=true"));
        assertThat(config.tls().clients().orElseThrow().provider())
                .isEqualTo(TlsOptions.Provider.BORING_SSL);
        assertThat(config.tls().readers().orElseThrow().provider())
                .isEqualTo(TlsOptions.Provider.JDK);
    }

    @Test
    void zooKeepersKeyChoosesBoringSslUnlessOurKeySaysNo() throws Exception {
        String[] lines = with(THREE_LINES, "ssl.sslProvider=OPENSSL");
        assertThat(member(lines).tls().clients().orElseThrow().provider())
                .isEqualTo(TlsOptions.Provider.BORING_SSL);
        ServerConfig config = member(with(lines, "tls.boringSsl=false"));
        assertThat(config.tls().clients().orElseThrow().provider())
                .isEqualTo(TlsOptions.Provider.JDK);
    }

    @Test
    void threeLinesLockEveryPort() throws Exception {
        ServerConfig config = member(THREE_LINES);
        assertThat(config.tls().clientPort()).isEqualTo(PortMode.TLS);
        assertThat(config.tls().pages()).isEqualTo(PortMode.TLS);
        assertThat(between(config).calls()).isTrue();
        assertThat(between(config).accepts()).isEqualTo(PortMode.TLS);
        TlsOptions clients = config.tls().clients().orElseThrow();
        assertThat(clients.keys().file()).hasToString("/etc/zk1.crt");
        assertThat(clients.keys().keyFile().orElseThrow()).hasToString("/etc/zk1.key");
        assertThat(clients.trusted().orElseThrow().file()).hasToString("/etc/ca.crt");
        assertThat(clients.clientAuth()).isEqualTo(ClientAuth.NEED);
        // A client's certificate is of the same authority, and must not open the door for servers.
        assertThat(between(config).options().names())
                .isEqualTo(new NameRules(true, true, List.of("zk1", "zk2", "zk3"), true));
        assertThat(config.tls().readers().orElseThrow().clientAuth()).isEqualTo(ClientAuth.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        // First everybody understands both, then everybody speaks TLS, then plain text ends.
        "sslQuorum=false, false, BOTH",
        "sslQuorum=true, true, BOTH"
    })
    void anEnsembleChangesOverInSteps(String line, boolean calls, PortMode accepts)
            throws Exception {
        ServerConfig config =
                member(
                        with(
                                THREE_LINES,
                                "client.portUnification=true",
                                "portUnification=true",
                                line));
        assertThat(config.tls().clientPort()).isEqualTo(PortMode.BOTH);
        assertThat(config.tls().pages()).isEqualTo(PortMode.BOTH);
        assertThat(between(config).calls()).isEqualTo(calls);
        assertThat(between(config).accepts()).isEqualTo(accepts);
    }

    @Test
    void whatZooKeepersKeysSayCounts() throws Exception {
        ServerConfig config =
                member(
                        with(
                                THREE_LINES,
                                "secureClientPort=2281",
                                "ssl.keyStore.location=/etc/clients.p12",
                                "ssl.quorum.keyStore.location=/etc/quorum.jks"));
        assertThat(config.tls().clientPort()).isEqualTo(PortMode.PLAIN);
        assertThat(config.tls().clients().orElseThrow().keys().file())
                .hasToString("/etc/clients.p12");
        assertThat(between(config).options().keys().file()).hasToString("/etc/quorum.jks");
    }

    @Test
    void withoutTheKeyFipsModeDecidesAboutServersNames() throws Exception {
        String[] lines = {
            "sslQuorum=true",
            "ssl.quorum.keyStore.location=/k.pem",
            "ssl.quorum.trustStore.location=/t.pem"
        };
        for (String fips : List.of("", "fips-mode=true")) {
            assertThat(between(member(with(lines, fips))).options().names())
                    .isEqualTo(new NameRules(true, true, List.of("zk1", "zk2", "zk3"), false));
        }
        NameRules checked = between(member(with(lines, "fips-mode=false"))).options().names();
        assertThat(checked.callers()).isTrue();
        assertThat(checked.called()).isTrue();
        assertThat(
                        between(
                                        member(
                                                with(
                                                        lines,
                                                        "fips-mode=false",
                                                        "ssl.quorum.clientHostnameVerification=false")))
                                .options()
                                .names()
                                .callers())
                .isFalse();
    }

    @Test
    void serversCannotSpeakTlsWithoutACertificate() {
        assertThatThrownBy(() -> member("sslQuorum=true"))
                .hasMessageContaining("TLS needs a certificate; set ssl.quorum.keyStore.location");
    }

    /** As in ZooKeeper: such servers talk plain text until they get certificates. */
    @Test
    void portUnificationWithoutACertificateIsPlainText() throws Exception {
        assertThat(member("portUnification=true").ensemble().orElseThrow().ports().tls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tls.certificate=/c.pem | tls.authority is not set; name the PEM file",
                "tls.key=/k.pem | tls.certificate is not set; name the PEM file",
                "tls.authority=/a.pem | tls.certificate is not set; name the PEM file",
                "client.portUnification=true | TLS needs a certificate; set ssl.keyStore.location"
            })
    void whatIsMissingIsNamed(String line, String problem) {
        assertThat(reading(line).problems()).anyMatch(each -> each.contains(problem));
    }

    @Test
    void aWrittenHostnameVerificationIsEnforced() throws Exception {
        String[] lines = {
            "sslQuorum=true",
            "ssl.quorum.keyStore.location=/k.pem",
            "ssl.quorum.hostnameVerification=true"
        };
        for (String fips : List.of("", "fips-mode=true", "fips-mode=false")) {
            NameRules names = between(member(with(lines, fips))).options().names();
            assertThat(names.called()).isTrue();
            assertThat(names.callers()).isTrue();
        }
    }

    @Test
    void reverseLookupsAreOffForClientsAndCanBeSwitchedOffForServers() throws Exception {
        ServerConfig config = member(with(THREE_LINES, "ssl.quorum.allowReverseDnsLookup=false"));
        assertThat(config.tls().clients().orElseThrow().names().reverseLookup()).isFalse();
        assertThat(between(config).options().names().reverseLookup()).isFalse();
    }
}
