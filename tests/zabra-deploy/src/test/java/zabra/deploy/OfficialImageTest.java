package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.deploy.EntryPoints.Outcome;
import zabra.server.config.LoadedConfig;

/** The image is started as the official image of ZooKeeper is. */
final class OfficialImageTest {
    private static final String CONFIG = "conf/zoo.cfg";

    @TempDir Path root;
    private EntryPoints image;

    @BeforeEach
    void install() throws Exception {
        image = new EntryPoints(root);
    }

    private Outcome start() throws Exception {
        return image.run("docker-entrypoint.sh", "zkServer.sh", "start-foreground");
    }

    @Test
    void aServerAloneNeedsNoVariable() throws Exception {
        Outcome started = start();
        assertThat(started.code()).as(started.said()).isZero();
        assertThat(started.said()).contains("started: server " + root + "/conf/zoo.cfg\n");
        LoadedConfig loaded = image.load(CONFIG);
        assertThat(loaded.config().ensemble()).isEmpty();
        assertThat(loaded.config().clientPort().port()).isEqualTo(2181);
        assertThat(root.resolve("data/myid")).hasContent("1");
        assertThat(image.keys(CONFIG))
                .containsEntry("dataDir", root + "/data")
                .containsEntry("dataLogDir", root + "/datalog")
                .containsEntry("tickTime", "2000")
                .containsEntry("initLimit", "5")
                .containsEntry("syncLimit", "2")
                .containsEntry("maxClientCnxns", "60")
                .doesNotContainKey("autopurge.purgeInterval")
                .containsEntry("autopurge.snapRetainCount", "3")
                .containsEntry("admin.enableServer", "true")
                .doesNotContainKeys("clientPort", "4lw.commands.whitelist");
    }

    @Test
    void aVariableBecomesAKey() throws Exception {
        EntryPoints.table(
                        """
                        ZOO_TICK_TIME                 | 500
                        ZOO_INIT_LIMIT                | 9
                        ZOO_SYNC_LIMIT                | 8
                        ZOO_MAX_CLIENT_CNXNS          | 7
                        ZOO_STANDALONE_ENABLED        | false
                        ZOO_ADMINSERVER_ENABLED       | false
                        ZOO_AUTOPURGE_PURGEINTERVAL   | 1
                        ZOO_AUTOPURGE_SNAPRETAINCOUNT | 4
                        ZOO_4LW_COMMANDS_WHITELIST    | srvr, ruok
                        ZOO_CFG_EXTRA                 | snapCount=10 maxCnxns=11
                        ZOO_SERVERS                   | server.1=a:2888:3888;2182
                        """)
                .forEach(image::with);
        start();
        assertThat(image.keys(CONFIG))
                .containsAllEntriesOf(
                        EntryPoints.table(
                                """
                                tickTime                  | 500
                                initLimit                 | 9
                                syncLimit                 | 8
                                maxClientCnxns            | 7
                                standaloneEnabled         | false
                                admin.enableServer        | false
                                autopurge.purgeInterval   | 1
                                autopurge.snapRetainCount | 4
                                4lw.commands.whitelist    | srvr, ruok
                                snapCount                 | 10
                                maxCnxns                  | 11
                                server.1                  | a:2888:3888;2182
                                """));
    }

    /** Up to 3.4 the port for clients was not in these lines. */
    @Test
    void clientsGetAPortWhereTheServersNameNone() throws Exception {
        image.with("ZOO_SERVERS", "server.1=a:2888:3888 server.2=b:2888:3888");
        start();
        assertThat(image.keys(CONFIG)).containsEntry("clientPort", "2181");
    }

    @Test
    void nobodyOpensAPortForPlainTextUnasked() throws Exception {
        image.with("ZOO_SERVERS", "server.1=a:2888:3888 server.2=b:2888:3888")
                .with("ZOO_CFG_EXTRA", "secureClientPort=2281");
        start();
        assertThat(image.keys(CONFIG)).doesNotContainKey("clientPort");
    }

    @Test
    void threeServersAreAnEnsemble() throws Exception {
        image.with("ZOO_MY_ID", "2")
                .with(
                        "ZOO_SERVERS",
                        "server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181\n"
                                + "server.3=zoo3:2888:3888;2181");
        start();
        LoadedConfig loaded = image.load(CONFIG);
        assertThat(loaded.config().ensemble().orElseThrow().sid()).isEqualTo(2);
        assertThat(loaded.config().clientPort().port()).isEqualTo(2181);
    }

    @Test
    void aFormThatIsNotThisImagesIsRefused() throws Exception {
        Outcome started =
                image.with("ZOO_SERVERS", "zoo1:2888:3888,zoo2:2888:3888")
                        .run("docker-entrypoint.sh", "true");
        assertThat(started.code()).isEqualTo(1);
        assertThat(started.said()).contains("server.1=host:2888:3888;2181", "Bitnami");
    }

    @Test
    void whatIsThereStays() throws Exception {
        Files.createDirectories(root.resolve("data"));
        Files.writeString(root.resolve("data/myid"), "3\n");
        Files.createDirectories(root.resolve("conf"));
        Files.writeString(root.resolve(CONFIG), "mine=yes\n");
        assertThat(
                        image.with("ZOO_MY_ID", "1")
                                .with("ZOO_TICK_TIME", "1")
                                .run("docker-entrypoint.sh", "true")
                                .code())
                .isZero();
        assertThat(root.resolve("data/myid")).hasContent("3");
        assertThat(root.resolve(CONFIG)).hasContent("mine=yes");
    }

    @Test
    void theDirectoriesMayBeElsewhere() throws Exception {
        image.with("ZOO_DATA_DIR", root + "/here")
                .with("ZOO_DATA_LOG_DIR", root + "/there")
                .with("ZOO_CONF_DIR", root + "/other");
        start();
        assertThat(image.keys("other/zoo.cfg"))
                .containsEntry("dataDir", root + "/here")
                .containsEntry("dataLogDir", root + "/there");
        assertThat(root.resolve("here/myid")).hasContent("1");
    }

    @Test
    void aMountedConfigurationMayBeElsewhere() throws Exception {
        Path mine = Files.createDirectory(root.resolve("mine")).resolve("zoo.cfg");
        Files.writeString(mine, "clientPort=1\n");
        image.with("ZOO_CONF_DIR", root + "/conf").with("ZOOCFGDIR", mine.getParent().toString());
        assertThat(start().said()).contains("started: server " + mine + "\n");
        assertThat(mine).hasContent("clientPort=1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "WARN,CONSOLE | -Dzabra.log.level=WARN | ZOO_LOG_DIR=",
                "FATAL,ROLLINGFILE | -Dzabra.log.level=ERROR | ZOO_LOG_DIR=/var/log/mine"
            })
    void logsGoWhereLog4jWasTold(String property, String level, String directory) throws Exception {
        // By itself ZOO_LOG_DIR makes no files there.
        image.with("ZOO_LOG4J_PROP", property).with("ZOO_LOG_DIR", "/var/log/mine");
        assertThat(start().said()).contains(level).contains("\n" + directory + "\n");
    }

    @Test
    void flagsForAnOlderJavaDoNotEndTheServer() throws Exception {
        assertThat(
                        image.with("JVMFLAGS", "-XX:+UseConcMarkSweepGC")
                                .run("docker-entrypoint.sh", "zkServer.sh", "start-foreground")
                                .said())
                .contains("JVMFLAGS=-XX:+IgnoreUnrecognizedVMOptions -XX:+UseConcMarkSweepGC\n");
    }

    @Test
    void rootOnlyPreparesTheDirectories() throws Exception {
        image.program("id", "#!/bin/sh\necho 0\n");
        image.program("find", "#!/bin/sh\necho \"given: $1 ${10}\"\n");
        image.program("gosu", "#!/bin/sh\necho \"as $*\"\n");
        Outcome started = start();
        assertThat(started.said())
                .contains("given: " + root + "/data ", "given: " + root + "/datalog ")
                .endsWith(
                        "as zookeeper "
                                + root
                                + "/docker-entrypoint.sh zkServer.sh start-foreground\n");
        assertThat(root.resolve(CONFIG)).doesNotExist();
    }

    @Test
    void anEnvironmentFileSeesTheLogDirectory() throws Exception {
        Path conf = Files.createDirectories(root.resolve("conf"));
        Files.writeString(conf.resolve("java.env"), "JVMFLAGS=-Xloggc:${ZOO_LOG_DIR}/gc.log\n");
        image.with("ZOO_LOG_DIR", root + "/logs");
        assertThat(start().said()).contains("-Xloggc:" + root + "/logs/gc.log\n");
    }
}
