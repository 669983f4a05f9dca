package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.deploy.EntryPoints.Outcome;
import zabra.server.config.LoadedConfig;

/** The image is started as that of Kubernetes' ZooKeeper tutorial is. */
final class TutorialImageTest {
    private static final String START = "opt/zookeeper/bin/start-zookeeper";
    private static final String CONFIG = "opt/zookeeper/conf/zoo.cfg";

    @TempDir Path root;
    private EntryPoints image;

    @BeforeEach
    void install() throws Exception {
        image = new EntryPoints(root);
    }

    @Test
    void aPodKnowsTheOthersByItsOwnName() throws Exception {
        Outcome started = image.run(START, "--servers=3", "--heap=512M");
        assertThat(started.code()).as(started.said()).isZero();
        assertThat(started.said())
                .contains("started: server " + root + "/opt/zookeeper/conf/zoo.cfg\n")
                .contains("ZK_SERVER_HEAP=512\n", "ZOO_LOG_DIR=\n", "-Dzabra.log.level=INFO ");
        assertThat(root.resolve("var/lib/zookeeper/data/myid")).hasContent("3");
        LoadedConfig loaded = image.load(CONFIG);
        assertThat(loaded.warnings()).isEmpty();
        assertThat(loaded.config().ensemble().orElseThrow().sid()).isEqualTo(3);
        assertThat(image.keys(CONFIG))
                .containsEntry("server.1", "zk-0.zk-hs.default.svc.cluster.local:2888:3888")
                .containsEntry("server.3", "zk-2.zk-hs.default.svc.cluster.local:2888:3888")
                .doesNotContainKey("server.4");
    }

    @Test
    void anOptionBecomesAKey() throws Exception {
        Outcome started =
                image.run(
                        START,
                        "--client_port=2182",
                        "--data_dir=data",
                        "--data_log_dir=log",
                        "--tick_time=500",
                        "--max_session_timeout=3000",
                        "--init_limit=9",
                        "--sync_limit=8",
                        "--max_client_cnxns=7",
                        "--snap_retain_count=4",
                        "--purge_interval=12");
        assertThat(started.code()).as(started.said()).isZero();
        assertThat(image.keys(CONFIG))
                .containsAllEntriesOf(
                        EntryPoints.table(
                                """
                                clientPort                | 2182
                                dataDir                   | data
                                dataLogDir                | log
                                tickTime                  | 500
                                minSessionTimeout         | 1000
                                maxSessionTimeout         | 3000
                                initLimit                 | 9
                                syncLimit                 | 8
                                maxClientCnxns            | 7
                                autopurge.snapRetainCount | 4
                                autopurge.purgeInterval   | 12
                                """));
    }

    @Test
    void theOtherOptionsCountToo() throws Exception {
        Outcome started =
                image.run(
                        START,
                        "--servers=2",
                        "--server_port=1",
                        "--election_port=2",
                        "--conf_dir=conf",
                        "--log_dir=logs",
                        "--min_session_timeout=1",
                        "--log_level=FATAL",
                        "--heap=2G");
        assertThat(started.said())
                .contains(
                        "ZK_SERVER_HEAP=2048\n", "ZOO_LOG_DIR=logs\n", "-Dzabra.log.level=ERROR ");
        assertThat(image.keys("conf/zoo.cfg"))
                .containsEntry("minSessionTimeout", "1")
                .containsEntry("maxSessionTimeout", "40000")
                .containsEntry("server.2", "zk-1.zk-hs.default.svc.cluster.local:1:2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--nosuch=1", "servers", "--heap=much", "--heap=5X", "--log_level=LOUD"})
    void whatNobodyKnowsEndsIt(String option) throws Exception {
        Outcome started = image.run(START, option);
        assertThat(started.code()).isEqualTo(1);
        assertThat(started.said()).startsWith("image: ").doesNotContain("started");
    }

    @Test
    void probesAskTheServer() throws Exception {
        try (Answering server = new Answering("imok")) {
            String port = Integer.toString(server.port());
            assertThat(image.run("opt/zookeeper/bin/zookeeper-ready", port).code()).isZero();
            assertThat(image.run("opt/zookeeper/bin/zookeeper-metrics", port).said())
                    .isEqualTo("imok");
            assertThat(server.asked()).containsExactly("ruok", "mntr");
        }
        assertThat(image.run("opt/zookeeper/bin/zookeeper-ready", "1").code()).isNotZero();
    }
}
