package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.network.http.HttpPortOptions;
import zabra.protocol.quorum.LeaderPreference;

/** The keys that ZooKeeper does not have. */
final class OwnKeysTest {
    private static final String[] THREE = {
        "initLimit=10",
        "syncLimit=5",
        "server.1=a-0.a:2888:3888",
        "server.2=a-1.a:2888:3888",
        "server.3=a-2.a:2888:3888"
    };

    @TempDir Path directory;

    private ReadConfig reading(String... lines) {
        return new ReadConfig(directory).lines(lines);
    }

    @Test
    void noPortForPagesIsOpenUnlessItIsAskedFor() {
        HttpConfig http = reading().config().http();
        assertThat(http.health().isListening()).isFalse();
        assertThat(http.metrics().isListening()).isFalse();
        assertThat(http.admin().port()).isEqualTo(new HttpPortOptions(8080, "127.0.0.1"));
    }

    @Test
    void linearizableReadsTakePathsButNoWildcards() {
        assertThat(
                        reading("read.linearizable=/locks,/app")
                                .config()
                                .requests()
                                .extensions()
                                .linearizablePaths())
                .containsExactly("/locks", "/app");
        assertThat(reading("read.linearizable=/locks/*").problems())
                .singleElement()
                .asString()
                .contains("without wildcards");
    }

    @Test
    void theHealthPortIsSet() {
        assertThat(reading("health.port=8081", "health.address=10.0.0.1").config().http().health())
                .isEqualTo(new HttpPortOptions(8081, "10.0.0.1"));
        assertThat(reading().env("ZABRA_SET_HEALTH_PORT", "81").config().http().health())
                .isEqualTo(new HttpPortOptions(81, ""));
        assertThat(reading("health.port=http").problems()).hasSize(1);
    }

    @Test
    void theMetricsPortIsZooKeepers() {
        String provider =
                "metricsProvider.className="
                        + "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
        assertThat(reading(provider).config().http().metrics())
                .isEqualTo(new HttpPortOptions(7000, ""));
        assertThat(
                        reading(
                                        provider,
                                        "metricsProvider.httpPort=7001",
                                        "metricsProvider.httpHost=127.0.0.1",
                                        "metricsProvider.exportJvmInfo=true")
                                .config()
                                .http()
                                .metrics())
                .isEqualTo(new HttpPortOptions(7001, "127.0.0.1"));
        assertThat(reading(provider, "metricsProvider.httpPort=many").problems())
                .singleElement()
                .asString()
                .contains("metricsProvider.httpPort=many", "from 0 to 65535");
        assertThat(reading("metricsProvider.httpPort=7001").warnings())
                .singleElement()
                .asString()
                .contains("metricsProvider.httpPort=7001: no effect", "that of Prometheus");
    }

    @Test
    void theNameOfAPodSaysWhichMemberItIs() {
        ServerConfig config = reading(THREE).env("ZABRA_SET_MEMBER_NAME", "zabra-2").config();
        assertThat(config.identity().member()).isEqualTo(OptionalLong.of(3));
        assertThat(config.ensemble().orElseThrow().sid()).isEqualTo(3);
    }

    @Test
    void theFirstMemberMayHaveAnotherNumber() {
        ServerConfig config =
                reading(THREE).set("member.name=zabra-0").set("member.first=3").config();
        assertThat(config.ensemble().orElseThrow().sid()).isEqualTo(3);
    }

    @Test
    void refusesAFailoverTimeoutThatLooksLikeSeconds() {
        String name = "member.name=zabra-0";
        assertThat(reading(THREE).set(name).set("failover.timeoutMs=2").problems())
                .singleElement()
                .asString()
                .contains("milliseconds");
        assertThat(
                        reading(THREE)
                                .set(name)
                                .set("failover.timeoutMs=0")
                                .config()
                                .ensemble()
                                .orElseThrow()
                                .ports()
                                .failoverTimeoutMillis())
                .isZero();
    }

    @Test
    void whoWaitsBeforeItStopsMustBeAbleToAskTheOthers() {
        String wait = "member.stopWaitSeconds=600";
        String name = "member.name=zabra-0";
        assertThat(
                        reading(THREE)
                                .set(name)
                                .set(wait)
                                .set("health.port=8081")
                                .config()
                                .ensemble()
                                .orElseThrow()
                                .stopWaitSeconds())
                .isEqualTo(600);
        assertThat(reading(THREE).set(name).set(wait).problems())
                .singleElement()
                .asString()
                .contains("member.stopWaitSeconds=600", "health.port, which is not set");
    }

    @Test
    void aPodOfAStatefulSetNeedsNoLineOfItsOwn() {
        String[] pods = {
            "initLimit=10",
            "syncLimit=5",
            "server.1=zk-0.zk.fields:2888:3888;2181",
            "server.2=zk-1.zk.fields:2888:3888;2181",
            "server.101=zk-observer-0.zk.fields:2888:3888:observer;2181"
        };
        String scaling = "member.scaling=kubernetes";
        String name = "member.name=zk-4";
        EnsembleConfig fifth =
                reading(pods)
                        .set(name)
                        .set(scaling)
                        .set("reconfigEnabled=true")
                        .config()
                        .ensemble()
                        .orElseThrow();
        assertThat(fifth.self()).hasToString("zk-4.zk.fields:2888:3888:participant;0.0.0.0:2181");
        assertThat(fifth.membership().members()).containsOnlyKeys(1L, 2L, 101L);
        assertThat(fifth.scaling().orElseThrow().observers()).hasSize(1);
        assertThat(reading(pods).set("member.name=zk-0").set(scaling).problems())
                .singleElement()
                .asString()
                .contains("reconfigEnabled=true");
        assertThat(
                        reading(THREE)
                                .set("member.name=zk-0")
                                .set(scaling)
                                .set("reconfigEnabled=true")
                                .problems())
                .singleElement()
                .asString()
                .contains("begins with the name of its pod");
    }

    @Test
    void aNameWithoutALineIsRefused() {
        assertThat(reading(THREE).set("member.name=zabra-3").problems())
                .singleElement()
                .asString()
                .contains("makes this server 4, which is not in the peer list", "member.first");
    }

    @Test
    void aNameWithoutANumberIsRefused() {
        assertThat(reading(THREE).set("member.name=zabra").problems())
                .first()
                .asString()
                .contains("member.name=zabra", "a name that ends with a number");
    }

    @Test
    void withoutANameTheFileSaysIt() throws Exception {
        Files.writeString(directory.resolve("myid"), "2\n");
        ServerConfig config =
                new ReadConfig(directory)
                        .text(
                                "dataDir="
                                        + directory
                                        + "\nclientPort=1\n"
                                        + String.join("\n", THREE))
                        .config();
        assertThat(config.ensemble().orElseThrow().sid()).isEqualTo(2);
        assertThat(config.identity()).isEqualTo(IdentityConfig.DEFAULT);
    }

    @Test
    void aMemberNamesItsZone() {
        String name = "member.name=zabra-0";
        for (String zone : List.of("eu-west-1a", "")) {
            ServerConfig config = reading(THREE).set(name).set("member.zone=" + zone).config();
            assertThat(config.ensemble().orElseThrow().zone()).isEqualTo(zone);
        }
        assertThat(reading(THREE).set(name).set("member.zone=two words").problems()).hasSize(1);
    }

    @Test
    void aMemberSaysHowMuchItWantsToLead() {
        String name = "member.name=zabra-0";
        ServerConfig config = reading(THREE).set(name).set("member.leader=last-resort").config();
        assertThat(config.ensemble().orElseThrow().preference())
                .isEqualTo(LeaderPreference.LAST_RESORT);
        assertThat(reading(THREE).set(name).set("member.leader=never").problems())
                .singleElement()
                .asString()
                .contains("preferred, normal or last-resort");
    }

    @Test
    void theClusterHasAName() {
        assertThat(reading("cluster.name=default/zabra").config().identity().cluster())
                .isEqualTo("default/zabra");
        for (String bad : List.of("two words", "/x", "a\u00e9")) {
            assertThat(reading("cluster.name=" + bad).problems()).as(bad).hasSize(1);
        }
    }

    @Test
    void theConsoleListensOnlyOnLoopbackUnlessToldOtherwise() {
        assertThat(reading("console.port=8181").config().http().console())
                .isEqualTo(
                        new ConsoleConfig(
                                new HttpPortOptions(8181, "127.0.0.1"),
                                false,
                                List.of(),
                                false,
                                Map.of()));
        for (String wrong :
                List.of("console.address=", "console.hosts=*", "console.links=1=javascript:x")) {
            assertThat(reading("console.port=8181", wrong).problems()).as(wrong).hasSize(1);
        }
    }
}
