package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.deploy.EntryPoints.Outcome;
import zabra.server.config.LoadedConfig;

/** The image is started as Bitnami's is. */
@Tag("slow")
final class BitnamiImageTest {
    private static final String REQUIRED = "ZOO_CFG_sessionRequireClientSASLAuth";
    private static final String SCRIPTS = "opt/bitnami/scripts/zookeeper/";
    private static final String CONFIG = "opt/bitnami/zookeeper/conf/zoo.cfg";

    @TempDir Path root;
    private EntryPoints image;

    @BeforeEach
    void install() throws Exception {
        image = new EntryPoints(root).with("ALLOW_ANONYMOUS_LOGIN", "yes");
    }

    private Outcome start() throws Exception {
        return image.run(SCRIPTS + "entrypoint.sh", root + "/" + SCRIPTS + "run.sh");
    }

    private void assertStarts() throws Exception {
        Outcome started = start();
        assertThat(started.code()).as(started.said()).isZero();
        assertThat(started.said()).contains("started: server " + root + "/" + CONFIG + "\n");
    }

    @Test
    void aServerAloneNeedsNoMore() throws Exception {
        assertStarts();
        assertThat(root.resolve("bitnami/zookeeper/data/myid")).hasContent("1");
        LoadedConfig loaded = image.load(CONFIG);
        assertThat(loaded.config().ensemble()).isEmpty();
        assertThat(loaded.config().clientPort().port()).isEqualTo(2181);
        assertThat(image.keys(CONFIG))
                .containsEntry("dataDir", root + "/bitnami/zookeeper/data")
                .containsEntry("tickTime", "2000")
                .containsEntry("initLimit", "10")
                .containsEntry("syncLimit", "5")
                .containsEntry("maxCnxns", "0")
                .containsEntry("maxClientCnxns", "60")
                .containsEntry("maxSessionTimeout", "40000")
                .containsEntry("preAllocSize", "65536")
                .containsEntry("snapCount", "100000")
                .doesNotContainKey("autopurge.purgeInterval")
                .containsEntry("autopurge.snapRetainCount", "3")
                .containsEntry("4lw.commands.whitelist", "srvr, mntr")
                .containsEntry("reconfigEnabled", "false")
                .containsEntry("quorumListenOnAllIPs", "false")
                .containsEntry("admin.enableServer", "true")
                .containsEntry("admin.serverAddress", "127.0.0.1")
                .doesNotContainKeys("dataLogDir", "peerType", "fips-mode", "sslQuorum");
    }

    @Test
    void aVariableBecomesAKey() throws Exception {
        EntryPoints.table(
                        """
                        ZOO_PORT_NUMBER               | 2182
                        ZOO_PEER_TYPE                 | observer
                        ZOO_DATA_LOG_DIR              | /log
                        ZOO_TICK_TIME                 | 500
                        ZOO_INIT_LIMIT                | 9
                        ZOO_SYNC_LIMIT                | 8
                        ZOO_MAX_CNXNS                 | 7
                        ZOO_MAX_CLIENT_CNXNS          | 6
                        ZOO_MAX_SESSION_TIMEOUT       | 5000
                        ZOO_PRE_ALLOC_SIZE            | 64
                        ZOO_SNAPCOUNT                 | 10
                        ZOO_AUTOPURGE_INTERVAL        | 1
                        ZOO_AUTOPURGE_RETAIN_COUNT    | 4
                        ZOO_4LW_COMMANDS_WHITELIST    | ruok
                        ZOO_RECONFIG_ENABLED          | yes
                        ZOO_LISTEN_ALLIPS_ENABLED     | true
                        ZOO_FIPS_MODE                 | no
                        ZOO_ENABLE_ADMIN_SERVER       | yes
                        ZOO_ENABLE_PROMETHEUS_METRICS | yes
                        ZOO_TLS_CLIENT_ENABLE         | true
                        ZOO_TLS_QUORUM_ENABLE         | 1
                        ZOO_CFG_ssl_crl               | true
                        """)
                .forEach(image::with);
        assertStarts();
        assertThat(image.keys(CONFIG))
                .containsAllEntriesOf(
                        EntryPoints.table(
                                """
                                clientPort                | 2182
                                peerType                  | observer
                                dataLogDir                | /log
                                tickTime                  | 500
                                initLimit                 | 9
                                syncLimit                 | 8
                                maxCnxns                  | 7
                                maxClientCnxns            | 6
                                maxSessionTimeout         | 5000
                                preAllocSize              | 64
                                snapCount                 | 10
                                autopurge.purgeInterval   | 1
                                autopurge.snapRetainCount | 4
                                4lw.commands.whitelist    | ruok
                                reconfigEnabled           | true
                                quorumListenOnAllIPs      | true
                                fips-mode                 | false
                                admin.enableServer        | true
                                admin.serverAddress       | 127.0.0.1
                                admin.serverPort          | 8080
                                metricsProvider.httpPort  | 7000
                                secureClientPort          | 3181
                                ssl.clientAuth            | need
                                sslQuorum                 | true
                                ssl.quorum.clientAuth     | need
                                ssl.crl                   | true
                                """));
    }

    @Test
    void portsAndStoresHaveVariablesOfTheirOwn() throws Exception {
        image.with("ZOO_ENABLE_ADMIN_SERVER", "yes")
                .with("ZOO_ADMIN_SERVER_ADDRESS", "0.0.0.0")
                .with("ZOO_ADMIN_SERVER_PORT_NUMBER", "1")
                .with("ZOO_ENABLE_PROMETHEUS_METRICS", "yes")
                .with("ZOO_PROMETHEUS_METRICS_PORT_NUMBER", "2")
                .with("ZOO_TLS_CLIENT_ENABLE", "yes")
                .with("ZOO_TLS_PORT_NUMBER", "3")
                .with("ZOO_TLS_QUORUM_ENABLE", "yes");
        for (String port : new String[] {"CLIENT", "QUORUM"}) {
            String prefix = "ZOO_TLS_" + port;
            image.with(prefix + "_CLIENT_AUTH", "want").with("ZOO_TLS_CLIENT_AUTH", "want");
            for (String store : new String[] {"_KEYSTORE_", "_TRUSTSTORE_"}) {
                image.with(prefix + store + "FILE", "/a" + store)
                        .with(prefix + store + "TYPE", "JKS")
                        .with(prefix + store + "PASSWORD", "p" + port + store);
            }
        }
        assertStarts();
        assertThat(image.keys(CONFIG))
                .containsEntry("admin.serverAddress", "0.0.0.0")
                .containsEntry("admin.serverPort", "1")
                .containsEntry("metricsProvider.httpPort", "2")
                .containsEntry("secureClientPort", "3")
                .containsEntry("ssl.clientAuth", "want")
                .containsEntry("ssl.keyStore.location", "/a_KEYSTORE_")
                .containsEntry("ssl.keyStore.type", "JKS")
                .containsEntry("ssl.keyStore.password", "pCLIENT_KEYSTORE_")
                .containsEntry("ssl.trustStore.location", "/a_TRUSTSTORE_")
                .containsEntry("ssl.trustStore.type", "JKS")
                .containsEntry("ssl.trustStore.password", "pCLIENT_TRUSTSTORE_")
                .containsEntry("ssl.quorum.clientAuth", "want")
                .containsEntry("ssl.quorum.keyStore.location", "/a_KEYSTORE_")
                .containsEntry("ssl.quorum.keyStore.password", "pQUORUM_KEYSTORE_")
                .containsEntry("ssl.quorum.trustStore.password", "pQUORUM_TRUSTSTORE_");
    }

    @Test
    void aVariableMayComeFromAFile() throws Exception {
        Path secret = Files.writeString(root.resolve("secret"), "zoo1:1:2\nzoo2:1:2\n");
        image.with("ZOO_SERVERS_FILE", secret.toString()).with("ZOO_TICK_TIME", "300");
        assertStarts();
        assertThat(image.keys(CONFIG))
                .containsEntry("server.2", "zoo2:1:2;2181")
                .containsEntry("tickTime", "300");
        Outcome started = image.with("ZOO_TICK_TIME_FILE", "/nowhere").run(SCRIPTS + "setup.sh");
        assertThat(started.code()).isEqualTo(1);
        assertThat(started.said()).contains("ZOO_TICK_TIME_FILE is /nowhere, which cannot be read");
        // A mounted secret is a directory. An empty value would switch the login off.
        assertThat(
                        image.with("ZOO_TICK_TIME_FILE", "")
                                .with("ZOO_ENABLE_AUTH_FILE", "/")
                                .run(SCRIPTS + "setup.sh")
                                .said())
                .contains("ZOO_ENABLE_AUTH_FILE is /, which cannot be read");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a:2888:3888,b:2888:3888;c:2888:3888:observer | 3 | c:2888:3888:observer;2181",
                "a:2888:3888::4 b:2888:3888::5 c:2888:3888:observer::7 | 7 |"
                        + " c:2888:3888:observer;2181",
                "0.0.0.0:2888:3888, b:2888:3888 | 1 | 0.0.0.0:2888:3888;2181"
            })
    void theServersAreNumbered(String servers, String number, String line) throws Exception {
        image.with("ZOO_SERVERS", servers).with("ZOO_SERVER_ID", number);
        assertStarts();
        assertThat(image.keys(CONFIG)).containsEntry("server." + number, line);
        assertThat(image.load(CONFIG).config().ensemble().orElseThrow().sid())
                .isEqualTo(Long.parseLong(number));
    }

    @Test
    void aFormThatIsNotThisImagesIsRefused() throws Exception {
        image.with("ZOO_SERVERS", "server.1=a:2888:3888;2181 server.2=b:2888:3888;2181");
        Outcome started = start();
        assertThat(started.code()).isEqualTo(1);
        assertThat(started.said()).contains("host:2888:3888::1").doesNotContain("started");
    }

    @Test
    void theJvmGetsItsFlagsAndTheLogItsLevel() throws Exception {
        image.with("ZOO_HEAP_SIZE", "700").with("JVMFLAGS", "-Da=b").with("ZOO_LOG_LEVEL", "ERROR");
        assertThat(start().said())
                .contains("ZK_SERVER_HEAP=700\n", " -Da=b\n", "-Dzabra.log.level=ERROR ");
    }

    @Test
    void whoMayConnectIsSaid() throws Exception {
        assertThat(image.with("ALLOW_ANONYMOUS_LOGIN", "").run(SCRIPTS + "setup.sh").said())
                .contains("Whoever reaches port 2181");
        Outcome refused = image.with("ALLOW_ANONYMOUS_LOGIN", "no").run(SCRIPTS + "setup.sh");
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.said()).contains("ZOO_ENABLE_AUTH=yes");
    }

    @Test
    void usersLogInWithTheirPasswords() throws Exception {
        image.with("ALLOW_ANONYMOUS_LOGIN", "")
                .with("ZOO_ENABLE_AUTH", "yes")
                .with("ZOO_SERVER_USERS", "alice,bob")
                .with("ZOO_SERVER_PASSWORDS", "a1,b2")
                .with("ZOO_CLIENT_USER", "alice")
                .with("ZOO_CLIENT_PASSWORD", "a1");
        assertThat(image.with(REQUIRED, "false").run(SCRIPTS + "setup.sh").code()).isZero();
        Path jaas = root.resolve("opt/bitnami/zookeeper/conf/zoo_jaas.conf");
        assertThat(jaas)
                .hasContent(
                        """
                        Server {
                            org.apache.zookeeper.server.auth.DigestLoginModule required
                            user_alice="a1"
                            user_bob="b2";
                        };
                        Client {
                            org.apache.zookeeper.server.auth.DigestLoginModule required
                            username="alice"
                            password="a1";
                        };
                        """);
        assertThat(image.keys(CONFIG))
                .containsEntry(
                        "authProvider.1",
                        "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        assertThat(root.resolve("opt/bitnami/zookeeper/conf/zookeeper-env.sh"))
                .content()
                .contains("SERVER_JVMFLAGS=", "CLIENT_JVMFLAGS=", "login.config=" + jaas);
        // A new database is given to them, once the server runs.
        assertThat(root.resolve("bitnami/zookeeper/data/acl")).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "ZOO_SERVER_ID, 1, false",
        "ZOO_CFG_sessionRequireClientSASLAuth, true, true",
        "ZOO_CFG_sessionRequireClientSASLAuth, false, true",
        "ZOO_CFG_enforce_auth_enabled, true, true",
        "ZABRA_SET_SESSIONREQUIRECLIENTSASLAUTH, true, true",
        "JVMFLAGS, -Dzookeeper.sessionRequireClientSASLAuth=true, true"
    })
    void theUserSaysWhetherClientsMustLogIn(String variable, String value, boolean starts)
            throws Exception {
        Outcome outcome =
                image.with("ZOO_ENABLE_AUTH", "yes")
                        .with("ZOO_SERVER_USERS", "alice")
                        .with("ZOO_SERVER_PASSWORDS", "a1")
                        .with(variable, value)
                        .run(SCRIPTS + "setup.sh");
        assertThat(outcome.code()).isEqualTo(starts ? 0 : 1);
        assertThat(outcome.said().contains(REQUIRED + "=true")).isEqualTo(!starts);
    }

    @ParameterizedTest
    @CsvSource({
        "ZOO_ENABLE_AUTH",
        "ZOO_ENABLE_QUORUM_AUTH",
        "ZOO_TLS_CLIENT_ENABLE",
        "ZOO_TLS_QUORUM_ENABLE"
    })
    void aMisspeltValueOfAProtectionStopsTheStart(String variable) throws Exception {
        assertThat(image.with(variable, "ture").run(SCRIPTS + "setup.sh").said())
                .contains(variable + " is ture");
        assertThat(root.resolve(CONFIG)).doesNotExist();
    }

    @Test
    void aNewDatabaseIsGivenToTheUsers() throws Exception {
        Path wanted = root.resolve("bitnami/zookeeper/data/acl");
        Files.createDirectories(wanted.getParent());
        Files.createFile(wanted);
        // The second znode has its ACL already.
        image.program(
                "zkCli.sh",
                """
                #!/bin/sh
                echo "$3 $4 $5" >>asked
                [ $4 != /zookeeper ] || { echo "Insufficient permission : /zookeeper"; exit 1; }
                """);
        try (Answering server = new Answering("Mode: standalone")) {
            image.with("ZOO_PORT_NUMBER", Integer.toString(server.port()))
                    .with("ZOO_SERVER_USERS", "alice,bob");
            assertThat(image.run(SCRIPTS + "protect.sh").code()).isZero();
        }
        String acl = " sasl:alice:crdwa,sasl:bob:crdwa\n";
        assertThat(root.resolve("asked"))
                .hasContent(
                        "setAcl /zookeeper/quota"
                                + acl
                                + "setAcl /zookeeper"
                                + acl
                                + "setAcl /"
                                + acl);
        assertThat(wanted).doesNotExist();
    }

    @Test
    void serversLogInAtOneAnother() throws Exception {
        image.with("ZOO_SERVERS", "a:2888:3888,b:2888:3888")
                .with("ZOO_ENABLE_QUORUM_AUTH", "yes")
                .with("ZOO_QUORUM_LEARNER_USER", "zk")
                .with("ZOO_QUORUM_LEARNER_PASSWORD", "secret")
                .with("ZOO_QUORUM_SERVER_USERS", "zk")
                .with("ZOO_QUORUM_SERVER_PASSWORDS", "secret");
        assertStarts();
        assertThat(root.resolve("opt/bitnami/zookeeper/conf/zoo_jaas.conf"))
                .content()
                .contains(
                        "QuorumServer {",
                        "user_zk=\"secret\";",
                        "QuorumLearner {",
                        "username=\"zk\"");
        assertThat(image.keys(CONFIG))
                .containsEntry("quorum.auth.enableSasl", "true")
                .containsEntry("quorum.auth.learnerRequireSasl", "true")
                .containsEntry("quorum.auth.serverRequireSasl", "true");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ZOO_SERVER_USERS |  | ZOO_SERVER_USERS is empty",
                "ZOO_SERVER_PASSWORDS | one | has 2 names, and ZOO_SERVER_PASSWORDS has 1"
                        + " passwords",
                "ZOO_SERVER_PASSWORDS | a\"b,c | ZOO_SERVER_PASSWORDS cannot have a quotation mark",
                "ZOO_CLIENT_PASSWORD | '' | ZOO_CLIENT_USER and ZOO_CLIENT_PASSWORD must both be"
                        + " set",
                "ZOO_FIPS_MODE | yes | forbids the passwords"
            })
    void halfAnAccountIsNone(String variable, String value, String said) throws Exception {
        image.with("ZOO_ENABLE_AUTH", "yes")
                .with("ZOO_SERVER_USERS", "alice,bob")
                .with("ZOO_SERVER_PASSWORDS", "a1,b2")
                .with("ZOO_CLIENT_USER", "alice")
                .with("ZOO_CLIENT_PASSWORD", "a1")
                .with(variable, value == null ? "" : value);
        Outcome started = start();
        assertThat(started.code()).isEqualTo(1);
        assertThat(started.said()).contains(said).doesNotContain("started");
        assertThat(root.resolve(CONFIG)).doesNotExist();
    }

    @Test
    void aConfigurationOfOnesOwnWins() throws Exception {
        Files.createDirectories(root.resolve(CONFIG).getParent());
        Files.writeString(root.resolve(CONFIG), "clientPort=1\n");
        Outcome started = start();
        assertThat(started.said()).contains("is your own", "started: ");
        assertThat(root.resolve(CONFIG)).hasContent("clientPort=1");
    }

    @Test
    void theImagesOwnConfigurationIsMadeAnew() throws Exception {
        assertStarts();
        image.with("ZOO_TICK_TIME", "300");
        assertStarts();
        assertThat(image.keys(CONFIG)).containsEntry("tickTime", "300");
    }

    @Test
    void aVolumeKeepsItsNumber() throws Exception {
        Path data = Files.createDirectories(root.resolve("bitnami/zookeeper/data"));
        Files.writeString(data.resolve("myid"), "5\n");
        image.with("ZOO_SERVER_ID", "2");
        assertStarts();
        assertThat(data.resolve("myid")).hasContent("5");
    }

    @Test
    void debuggingShowsWhatWasWrittenWithoutPasswords() throws Exception {
        image.with("BITNAMI_DEBUG", "true")
                .with("ZOO_TLS_CLIENT_ENABLE", "yes")
                .with("ZOO_TLS_CLIENT_KEYSTORE_PASSWORD", "secret");
        assertThat(start().said()).contains("tickTime=2000").doesNotContain("secret");
    }

    @Test
    void theHealthCheckAsksTheServer() throws Exception {
        try (Answering server = new Answering("imok")) {
            image.with("ZOO_PORT_NUMBER", Integer.toString(server.port()))
                    .with("ZOO_HC_TIMEOUT", "9");
            assertThat(image.run(SCRIPTS + "healthcheck.sh")).isEqualTo(new Outcome(0, ""));
            assertThat(server.asked()).containsExactly("ruok");
        }
        assertThat(image.run(SCRIPTS + "healthcheck.sh").code()).isEqualTo(1);
    }

    @Test
    void anotherCommandNeedsNoConfiguration() throws Exception {
        assertThat(image.run(SCRIPTS + "entrypoint.sh", "echo", "hello").said())
                .isEqualTo("hello\n");
        assertThat(root.resolve(CONFIG)).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "a\\b\\n&, a\\b\\n&",
        "a\\, a\\",
        "a\\user, a\\user",
        "a\\\\b\\u0041\\:\\=, a\\bA:="
    })
    void aBackslashStaysUnlessItIsAnEscape(String given, String read) throws Exception {
        image.with("ZOO_CFG_ssl_keyStore_password", given);
        assertStarts();
        assertThat(image.keys(CONFIG)).containsEntry("ssl.keyStore.password", read);
    }

    @Test
    void debugOutputHasNoSecrets() throws Exception {
        image.with("BITNAMI_DEBUG", "true")
                .with("ZOO_CFG_DigestAuthenticationProvider_superDigest", "super:s3cr3t")
                .with("ZOO_CFG_ssl_keyStore_password", "s3cr3t");
        assertThat(start().said()).contains("tickTime=2000").doesNotContain("s3cr3t");
    }

    @Test
    void aCarriageReturnStartsNoLine() throws Exception {
        image.with("ZOO_TICK_TIME", "2000\rskipACL=yes");
        assertThat(start().said()).contains("more than one line");
        image.with("ZOO_TICK_TIME", "2000\r");
        assertStarts();
    }

    @Test
    void theUsersEnvironmentFileStaysBesideTheLogins() throws Exception {
        Path conf = Files.createDirectories(root.resolve(CONFIG).getParent());
        Files.writeString(conf.resolve("zookeeper-env.sh"), "SERVER_JVMFLAGS=-Dmine=1\n");
        image.with("ZOO_ENABLE_AUTH", "yes")
                .with(REQUIRED, "true")
                .with("ZOO_SERVER_ID", "2")
                .with("ZOO_SERVER_USERS", "alice")
                .with("ZOO_SERVER_PASSWORDS", "a1");
        assertStarts();
        assertThat(start().said())
                .contains("SERVER_JVMFLAGS=-Dmine=1 -Djava.security.auth.login.config=");
        assertThat(conf.resolve("environment")).doesNotExist();
    }

    @Test
    void theLaterNameAlsoForbidsAnonymousClients() throws Exception {
        image.with("ALLOW_ANONYMOUS_LOGIN", "").with("ALLOW_EMPTY_PASSWORD", "no");
        assertThat(start().said()).contains("ALLOW_EMPTY_PASSWORD is no").doesNotContain("started");
    }

    @Test
    void theAdminServerLeavesItsPortToTheUsersListener() throws Exception {
        image.with("ZOO_PROMETHEUS_METRICS_PORT_NUMBER", "8080");
        assertStarts();
        assertThat(image.keys(CONFIG)).containsEntry("admin.enableServer", "false");
    }

    @Test
    void aCommandSeesTheImagesVariables() throws Exception {
        assertThat(
                        image.run(
                                        SCRIPTS + "entrypoint.sh",
                                        "printenv",
                                        "ZOO_CONF_FILE",
                                        "ZOO_PORT_NUMBER")
                                .said()
                                .lines())
                .containsExactly(root + "/" + CONFIG, "2181");
    }

    @Test
    void theLogNamesAVariableOfAnotherImage() throws Exception {
        image.with("ZOO_MY_ID", "2");
        assertThat(start().said()).contains("these variables: ZOO_MY_ID\n");
    }

    @Test
    void theAttemptsToSetTheAclEnd() throws Exception {
        image.program("sleep", "#!/bin/sh\n");
        image.program("zkCli.sh", "#!/bin/sh\nexit 1\n");
        try (Answering server = new Answering("Mode: standalone")) {
            image.with("ZOO_PORT_NUMBER", Integer.toString(server.port()))
                    .with("ZOO_SERVER_USERS", "alice");
            Outcome ended = image.run(SCRIPTS + "protect.sh");
            assertThat(ended.code()).isEqualTo(1);
            assertThat(ended.said()).contains("/ is NOT protected");
        }
    }

    @Test
    void aFlagTurnsTheAdminServerOff() throws Exception {
        image.with("JVMFLAGS", "-Dzookeeper.admin.enableServer=false");
        assertStarts();
        assertThat(image.keys(CONFIG)).containsEntry("admin.enableServer", "false");
    }
}
