package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules for the packages inside zabra-peer and zabra-server, as ARCHITECTURE.md has them. */
final class InnerPackagesTest {
    private static final JavaClasses CLASSES = Zabra.classes();

    /** The other packages of its module that a package may use. */
    private static final Map<String, String> USES =
            Map.ofEntries(
                    Map.entry(
                            "peer.connection",
                            "exchange read output limits stats port load tenant access"),
                    Map.entry(
                            "peer.replica",
                            "exchange read output limits stats port load tenant access ensemble"
                                    + " durable"),
                    Map.entry("peer.read", "exchange output limits stats port tenant access"),
                    Map.entry("peer.exchange", "output limits load tenant access"),
                    Map.entry("peer.load", ""),
                    Map.entry("peer.tenant", "limits load"),
                    Map.entry("peer.access", "load"),
                    Map.entry("peer.output", "limits"),
                    Map.entry("peer.limits", ""),
                    Map.entry("peer.stats", ""),
                    Map.entry("peer.port", "limits ensemble durable"),
                    Map.entry("peer.ensemble", ""),
                    Map.entry("peer.durable", ""),
                    Map.entry("peer.network", "ensemble"),
                    Map.entry("admin.findings", ""),
                    Map.entry("admin.verdict", "findings reports survey"),
                    Map.entry("server.telemetry.status", ""),
                    Map.entry("server.views.words", "telemetry.status config"),
                    Map.entry("server.views.prometheus", "telemetry.status"),
                    Map.entry("server.views.jmx", "telemetry.status telemetry.log config run"),
                    Map.entry(
                            "server.views.admin",
                            "telemetry.status telemetry.log telemetry.audit config data run"));

    private static final String EXCHANGE = "zabra.peer.exchange.";
    private static final String ASK_REPLICA = "send a message to the replica";
    private static final String ASK_LANE = "write to the mailbox of the lane";

    private static final List<Bans> ONLY_THE_REPLICA =
            List.of(
                    Bans.calls(
                            "zabra.tree.DataTree",
                            ASK_REPLICA,
                            "apply",
                            "become",
                            "compact",
                            "describeEnsemble",
                            "image",
                            "load",
                            "unload"),
                    Bans.calls(
                            EXCHANGE + "TreeLock",
                            ASK_REPLICA,
                            "writeLock",
                            "tryWriteLock",
                            "write"),
                    Bans.calls(
                            EXCHANGE + "Mailbox", ASK_REPLICA, "post", "wake", "checkSlowClients"),
                    Bans.calls(
                            EXCHANGE + "ClientHandle",
                            ASK_REPLICA,
                            "abort",
                            "attached",
                            "batch",
                            "event",
                            "isGone",
                            "setGone"),
                    Bans.in("zabra.consensus.", ASK_REPLICA),
                    Bans.in("zabra.peer.durable.Journal", ASK_REPLICA),
                    Bans.in("zabra.peer.port.SnapshotPort", ASK_REPLICA),
                    Bans.in("zabra.peer.stats.ReplicaStats", ASK_REPLICA));

    private static final List<Bans> ONLY_A_LANE =
            List.of(
                    Bans.calls(EXCHANGE + "Mailbox", ASK_LANE, "drain", "onWakeUp"),
                    Bans.in("zabra.peer.port.Transport", ASK_LANE),
                    Bans.in("zabra.peer.port.SaslExchange", ASK_LANE),
                    Bans.in("zabra.peer.stats.LaneStats", ASK_LANE),
                    Bans.in("zabra.peer.stats.ConnectionStats", ASK_LANE));

    private static final List<Bans> RUNNING_PARTS =
            Stream.of("Peer", "replica.", "connection.", "exchange.")
                    .map(part -> Bans.in("zabra.peer." + part, "read ServerStatus"))
                    .toList();

    private static final String LAUNCHER = "leave it to zabra.cli.launcher";
    private static final List<Bans> WHOLE_JVM =
            List.of(
                    Bans.calls(
                            "java.lang.System",
                            LAUNCHER,
                            "setProperty",
                            "clearProperty",
                            "gc",
                            "exit",
                            "out",
                            "err",
                            "setOut",
                            "setErr"),
                    Bans.calls(
                            "java.lang.Runtime", LAUNCHER, "addShutdownHook", "exit", "gc", "halt"),
                    Bans.calls("java.lang.Thread", LAUNCHER, "setDefaultUncaughtExceptionHandler"),
                    Bans.calls(
                            "java.security.Security",
                            LAUNCHER,
                            "setProperty",
                            "addProvider",
                            "insertProviderAt"),
                    Bans.in("java", LAUNCHER, "setDefault", "setConfiguration"),
                    Bans.in("com.sun.management.", LAUNCHER, "setVMOption"),
                    Bans.in("ch.qos.logback.core.", LAUNCHER));

    @Test
    void aPackageUsesOnlyTheListedOnes() {
        USES.forEach((name, allowed) ->
                assertThat(used(name))
                        .as("used by " + name)
                        .containsExactlyInAnyOrder(
                                allowed.isEmpty() ? new String[0] : allowed.split(" ", -1)));
    }

    @Test
    void lanesDoNotTouchWhatTheReplicaOwns() {
        assertThat(
                        calls(
                                ONLY_THE_REPLICA,
                                "peer.connection",
                                "peer.read",
                                "peer.output",
                                "peer.limits"))
                .isEmpty();
        assertThat(ONLY_THE_REPLICA)
                .allSatisfy(ban -> assertThat(calls(List.of(ban), "peer.replica")).isNotEmpty());
    }

    @Test
    void theReplicaDoesNotTouchWhatALaneOwns() {
        assertThat(calls(ONLY_A_LANE, "peer.replica", "peer.read")).isEmpty();
        assertThat(ONLY_A_LANE)
                .allSatisfy(ban -> assertThat(calls(List.of(ban), "peer.connection")).isNotEmpty());
    }

    @Test
    void viewsReadTheServerThroughItsStatus() {
        assertThat(calls(RUNNING_PARTS, "server.views")).isEmpty();
        assertThat(calls(RUNNING_PARTS, "server.selfcheck.metrics")).isNotEmpty();
    }

    @Test
    void onlyTheLauncherChangesTheWholeJvm() {
        assertThat(calls(WHOLE_JVM, "server", "network", "peer", "storage", "client")).isEmpty();
        assertThat(calls(WHOLE_JVM, "cli.launcher")).isNotEmpty();
    }

    /** The exceptions are records with a component for each key or field. */
    @Test
    void constructorsHaveAtMostTenParameters() {
        assertThat(
                        CLASSES.stream()
                                .filter(type ->
                                        type.getConstructors().stream()
                                                .anyMatch(each -> each.getParameters().size() > 10))
                                .map(JavaClass::getSimpleName))
                .containsExactlyInAnyOrder("AuthConfig", "EnsembleConfig", "ServerConfig", "Stat");
    }

    private static List<JavaClass> in(String name) {
        List<JavaClass> types =
                CLASSES.stream()
                        .filter(type -> type.getName().startsWith(Zabra.ROOT + name + "."))
                        .toList();
        assertThat(types).as(name).isNotEmpty();
        return types;
    }

    private static List<String> calls(List<Bans> bans, String... packages) {
        return Stream.of(packages)
                .flatMap(name -> in(name).stream())
                .flatMap(type -> Bans.violations(type, bans))
                .toList();
    }

    private static List<String> used(String name) {
        String module = Zabra.ROOT + name.substring(0, name.indexOf('.'));
        return in(name).stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .map(dependency -> dependency.getTargetClass().getPackageName())
                .filter(other -> other.startsWith(module) && !other.equals(Zabra.ROOT + name))
                .map(other -> other.replace(module + ".", ""))
                .distinct()
                .toList();
    }
}
