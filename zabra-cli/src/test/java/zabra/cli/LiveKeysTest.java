package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.cli.ReloadSite.BOTH;
import static zabra.cli.ReloadSite.DEMANDS;
import static zabra.cli.ReloadSite.JAAS;
import static zabra.cli.ReloadSite.PROVES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.server.ServerEnvironment;
import zabra.server.config.ConfigChange;

/**
 * Each live key has a case, in which a reloaded server behaves like a restarted one, and unlike an
 * unchanged one.
 */
final class LiveKeysTest {
    private static final String LARGE = "largeRequestThreshold=100 largeRequestMaxBytes=300";
    private static final String THROTTLE = "connection_throttle_";
    private static final String BUCKET = "tokens=2 fill_time=40 ";
    private static final String DROPS = BUCKET + "freeze_time=0 drop_increase=1 drop_decrease=1 ";
    private static final String LOGINS = JAAS + "quorum.auth.enableSasl=true ";

    interface Probe {
        Object observe(LiveKeyProbes probes) throws Exception;
    }

    record Case(int servers, String change, String base, Probe probe) {
        String key() {
            return change.replaceAll("^\\d:|=.*", "");
        }

        @Override
        public String toString() {
            return key();
        }
    }

    @TempDir Path home;

    private static Case alone(String change, String base, Probe probe) {
        return new Case(1, change, base, probe);
    }

    private static Case throttle(String change, String base) {
        return alone(
                THROTTLE + change,
                base.replaceAll("\\S+", THROTTLE + "$0"),
                LiveKeyProbes::throttle);
    }

    private static Stream<Case> limits() {
        return Stream.of(
                alone("maxClientCnxns=1", "", LiveKeyProbes::secondConnection),
                alone("maxCnxns=1", "", LiveKeyProbes::secondConnection),
                alone(
                        "nio.sessionlessCnxnTimeout=1",
                        "nio.sessionlessCnxnTimeout=0",
                        LiveKeyProbes::silentConnectionEnds),
                alone("minSessionTimeout=30000", "", LiveKeyProbes::sessionTimeout),
                alone("maxSessionTimeout=10000", "", LiveKeyProbes::sessionTimeout),
                alone("jute.maxbuffer=3000000", "", LiveKeyProbes::largeWrite),
                alone(
                        "jute.maxbuffer.extrasize=50000",
                        "jute.maxbuffer=5000",
                        LiveKeyProbes::growingWrite),
                alone("globalOutstandingLimit=1", LARGE, LiveKeyProbes::twoWrites),
                alone("request_throttle_max_requests=1", LARGE, LiveKeyProbes::twoWrites),
                alone("largeRequestThreshold=500", LARGE, LiveKeyProbes::twoWrites),
                alone("largeRequestMaxBytes=500", LARGE, LiveKeyProbes::twoWrites),
                alone("throttled_op_wait_time=1", "", LiveKeyProbes::slowWrites),
                alone("multiRead.maxOps=2", "", LiveKeyProbes::multiRead),
                alone("multiRead.maxResponseBytes=2000", "", LiveKeyProbes::multiRead),
                throttle("tokens=5", BUCKET),
                throttle("fill_time=20", BUCKET),
                throttle("fill_count=2", BUCKET),
                throttle("freeze_time=100", DROPS),
                throttle("drop_increase=0", DROPS + "drop_decrease=0"),
                throttle("drop_decrease=0", DROPS),
                throttle("decrease_ratio=1", DROPS),
                throttle("weight_enabled=true", BUCKET),
                throttle("global_session_weight=1", BUCKET + "weight_enabled=true"),
                throttle("renew_session_weight=1", BUCKET + "weight_enabled=true"),
                alone("snapCount=4", "", LiveKeyProbes::takesSnapshot),
                alone("snapSizeLimitInKb=2", "", LiveKeyProbes::takesSnapshot),
                alone("autopurge.purgeInterval=20ms", "snapSizeLimitInKb=1", LiveKeyProbes::purges),
                alone(
                        "autopurge.snapRetainCount=3",
                        "snapSizeLimitInKb=1 autopurge.purgeInterval=20ms"
                                + " autopurge.snapRetainCount=99",
                        LiveKeyProbes::purges));
    }

    private static Stream<Case> protections() {
        return Stream.of(
                alone("4lw.commands.whitelist=ruok", "", LiveKeyProbes::word),
                alone("status.accept=tls-off", "", LiveKeyProbes::acceptsFinding),
                alone(
                        "load.administrators=" + InProcessEnsemble.digest("ops"),
                        "",
                        LiveKeyProbes::digestUser),
                alone(
                        "DigestAuthenticationProvider.superDigest="
                                + InProcessEnsemble.digest("ops").replace("digest:", ""),
                        "",
                        LiveKeyProbes::digestUser),
                alone(
                        "X509AuthenticationProvider.superUser=CN=alice",
                        BOTH,
                        LiveKeyProbes::certifiedUser),
                alone("superUser=alice", JAAS, LiveKeyProbes::saslUser),
                alone(
                        "SASLAuthenticationProvider.superPassword=secret",
                        JAAS,
                        LiveKeyProbes::superLogin),
                alone("sessionRequireClientSASLAuth=true", JAAS, LiveKeyProbes::twoWrites),
                alone(
                        "enforce.auth.enabled=true",
                        "enforce.auth.schemes=digest",
                        LiveKeyProbes::twoWrites),
                alone(
                        "enforce.auth.schemes=ip",
                        "enforce.auth.enabled=true enforce.auth.schemes=digest",
                        LiveKeyProbes::twoWrites),
                alone("client.portUnification", BOTH, LiveKeyProbes::sessionTimeout));
    }

    private static Stream<Case> members() {
        return Stream.of(
                new Case(3, "member.admit=listed", "", LiveKeyProbes::strangerJoins),
                new Case(3, "member.zone=north", "", LiveKeyProbes::zone),
                new Case(
                        3,
                        "1:member.leader=normal",
                        "tickTime=1000 member.leader=last-resort",
                        LiveKeyProbes::leads),
                new Case(
                        3,
                        "sslQuorum",
                        BOTH + "sslQuorum=false",
                        probes -> probes.worksWith("3:sslQuorum 3:portUnification")),
                new Case(
                        3,
                        "portUnification",
                        BOTH,
                        probes -> probes.worksWith("3:sslQuorum=false 3:portUnification=true")),
                new Case(
                        3,
                        PROVES,
                        LOGINS,
                        probes -> probes.worksWith("3:" + PROVES + "3:" + DEMANDS)),
                new Case(
                        3,
                        DEMANDS,
                        LOGINS + PROVES,
                        probes ->
                                probes.worksWith(
                                        "3:quorum.auth.learnerRequireSasl"
                                                + " 3:quorum.auth.serverRequireSasl")));
    }

    static Stream<Case> cases() {
        return Stream.of(limits(), protections(), members()).flatMap(some -> some);
    }

    @Test
    void eachLiveKeyHasACase() {
        assertThat(cases().map(Case::key))
                .containsExactlyInAnyOrderElementsOf(ConfigChange.liveKeys());
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("cases")
    void aReloadedServerBehavesLikeARestartedOne(Case key) throws Exception {
        Object restarted = observe(key, key.change, "");
        assertThat(observe(key, "", "")).as("without the change").isNotEqualTo(restarted);
        assertThat(observe(key, "", key.change)).isEqualTo(restarted);
    }

    private Object observe(Case key, String beforeStart, String afterStart) throws Exception {
        try (ReloadSite site = new ReloadSite(Files.createTempDirectory(home, ""), key.servers)) {
            LiveKeyProbes probes = new LiveKeyProbes(site, !(beforeStart + afterStart).isEmpty());
            ServerEnvironment usual = ServerEnvironment.system().withJmx(false);
            site.set(key.base + " " + beforeStart);
            site.start(key.servers == 1 ? usual.withClock(probes) : usual);
            if (!afterStart.isEmpty()) {
                Run run = site.reload(afterStart, key.servers == 1 ? "--yes" : "--yes --all");
                assertThat(run.code()).as(run.toString()).isZero();
                assertThat(run.out()).contains("applied     " + key.key());
            }
            return key.probe.observe(probes);
        }
    }
}
