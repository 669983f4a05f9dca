package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.fixtures.OwnPorts;
import zabra.server.ZabraServer;
import zabra.tools.connect.ClientSettings;

/**
 * Every command that connects, with a client's JVM flags, against a server that needs TLS and SASL.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("slow")
class SecuredCommandsTest {
    private static final String JAAS = "java.security.auth.login.config";
    private static final String BENCH =
            "bench write --quiet --connections=2 --znodes=2 --operations=20 --warmup=0 -c SERVER";
    private static final String CROWD = "bench crowd fanout --sessions=3 --rounds=1 -c SERVER";

    private ZabraServer server;
    private Map<String, String> flags;
    private Properties original;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        X509Bundle authority =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=ca")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        X509Bundle own =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=own")
                        .addSanDnsName("localhost")
                        .buildIssuedBy(authority);
        Path ca = Files.writeString(directory.resolve("ca.pem"), authority.getCertificatePEM());
        Path keys =
                Files.writeString(
                        directory.resolve("own.pem"),
                        own.getPrivateKeyPEM() + own.getCertificatePEM());
        Path jaas =
                Files.writeString(
                        directory.resolve("jaas.conf"),
"""
Server { DigestLoginModule required user_alice="secret"; };
Client { DigestLoginModule required username="alice" password="secret"; };
Wrong { DigestLoginModule required username="alice" password="wrong"; };
""");
        Files.writeString(directory.resolve("myid"), "1");
        List<Integer> ports = OwnPorts.next(2);
        server =
                TestServer.start(
                        directory,
                        "preAllocSize=0",
                        "admin.enableServer=false",
                        "standaloneEnabled=false",
                        "initLimit=10",
                        "syncLimit=5",
                        "server.1=localhost:" + ports.get(0) + ":" + ports.get(1),
                        "tls.certificate=" + keys,
                        "tls.key=" + keys,
                        "tls.authority=" + ca,
                        JAAS + "=" + jaas,
                        "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
                        "sessionRequireClientSASLAuth=true");
        flags =
                Map.of(
                        JAAS,
                        jaas.toString(),
                        "zookeeper.client.secure",
                        "true",
                        "zookeeper.ssl.keyStore.location",
                        keys.toString(),
                        "zookeeper.ssl.trustStore.location",
                        ca.toString());
    }

    @BeforeEach
    void setFlagsAndAwaitLeader() {
        original = (Properties) System.getProperties().clone();
        flags.forEach(System::setProperty);
        succeed("shell --wait -s SERVER ls /");
    }

    @AfterEach
    void restoreFlags() {
        System.setProperties(original);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private Run run(String line) {
        return Run.of(line.replace("SERVER", "localhost:" + server.clientPort()).split(" ", -1));
    }

    private String succeed(String line) {
        Run run = run(line);
        assertThat(run.code()).as("%s: %s", line, run).isZero();
        return run.out();
    }

    @Test
    void everyCommandConnects() {
        succeed("create /a one -s SERVER");
        succeed("set /a two -s SERVER");
        assertThat(succeed("get /a -s SERVER")).isEqualTo("two\n");
        assertThat(succeed("ls -s SERVER")).startsWith("a\n");
        succeed("delete /a -s SERVER");
        assertThat(succeed("ask srvr -s SERVER")).contains("Mode: leader");
        assertThat(succeed("shell -s SERVER whoami")).contains("sasl: alice");
        assertThat(succeed("ensemble -s SERVER")).contains("leads");
        assertThat(succeed("check --json --accept=server-details-unknown SERVER"))
                .contains("myid 1");
        assertThat(succeed(BENCH)).contains(" 0 errors");
        assertThat(succeed(CROWD)).contains("\"errors\": 0.000");
        assertThat(succeed(CROWD.replace("fanout", "storm"))).contains("\"expired\": 0.000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"zookeeper.client.secure", JAAS})
    void theServerRequiresBoth(String flag) {
        System.clearProperty(flag);
        assertThat(run("get / -s SERVER").code()).isOne();
        assertThat(run(BENCH).code()).isOne();
        // The word conf is not allowed, so only a session can tell the members.
        assertThat(run("check SERVER").code()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {BENCH, CROWD})
    void aBenchmarkReportsAWrongPassword(String line) {
        System.setProperty("zookeeper.sasl.clientconfig", "Wrong");
        assertThat(run(line).err()).contains("cannot log in to localhost");
    }

    @ParameterizedTest
    @ValueSource(strings = {BENCH, "get / -s SERVER"})
    void hostNamesAreVerifiedUnlessTurnedOff(String line) {
        String byAddress = line.replace("SERVER", "127.0.0.1:" + server.clientPort());
        assertThat(run(byAddress).code()).isOne();
        System.setProperty("zookeeper.ssl.hostnameVerification", "false");
        succeed(byAddress);
    }

    @Test
    void checkReplacesServerFlagsByClientFlags() throws IOException {
        String login = "-Xmx1g -D" + JAAS + "=" + flags.get(JAAS);
        ClientSettings without =
                ClientSettings.read(null, null).withClientFlags(Map.of("SERVER_JVMFLAGS", login));
        assertThat(without.login()).isEmpty();
        assertThat(without.withClientFlags(Map.of("CLIENT_JVMFLAGS", login)).login()).isPresent();
    }

    @Test
    void theServerScriptAsksForTheStatusWithTheClientFlags(@TempDir Path home) throws Exception {
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("lib"));
        Scripts.install(home, "zabra", "zkEnv.sh", "zkServer.sh");
        Files.writeString(home.resolve("zoo.cfg"), "secureClientPort=" + server.clientPort());
        ProcessBuilder builder =
                new ProcessBuilder(
                        home + "/bin/zkServer.sh", "--config", home.toString(), "status");
        Map<String, String> environment = builder.environment();
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("CLASSPATH", System.getProperty("java.class.path"));
        flags.forEach((key, value) ->
                environment.merge("CLIENT_JVMFLAGS", " -D" + key + "=" + value, String::concat));
        Process process = builder.redirectErrorStream(true).start();
        assertThat(process.getInputStream().readAllBytes()).asString().contains("Mode: leader");
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void credentialsWithoutASchemeAreExplained() {
        assertThat(run("ensemble -s SERVER --auth super:pw").err())
                .contains("must begin with a scheme");
    }

    @Test
    void askSuggestsTls() {
        System.clearProperty("zookeeper.client.secure");
        assertThat(run("ask srvr -s SERVER").err()).contains("try --tls");
    }
}
