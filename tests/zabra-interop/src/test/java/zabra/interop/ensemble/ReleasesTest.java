package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.interop.server.ServerKind.REFERENCE;
import static zabra.interop.server.ServerKind.ZABRA;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.interop.server.Releases;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/**
 * Three ZooKeepers of each release become Zabra one at a time, and then ZooKeeper again. Clients
 * write without a pause, and syncs are slow, so each join meets open proposals.
 *
 * <p>{@code -Dinterop.releases} chooses the releases, {@code -Dinterop.zabra} another build for the
 * servers, and {@code -Dinterop.snapCount} how often they write snapshots.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "slows syncs down with LD_PRELOAD")
final class ReleasesTest {
    private static final List<String> IN_CI = List.of("3.6.3", "3.8.4", Releases.ALL.getLast());
    private static final Duration SYNC = Duration.ofMillis(5);

    @TempDir Path directory;

    static List<String> some() {
        return Releases.chosen(IN_CI);
    }

    static List<String> others() {
        return Releases.chosen(
                Releases.ALL.stream().filter(each -> !IN_CI.contains(each)).toList());
    }

    @ParameterizedTest
    @MethodSource("some")
    void eachServerJoinsAtItsFirstAttemptThereAndBack(String release) throws Exception {
        ServerOptions options = Joins.options(release);
        List<ServerKind> kinds = Ensemble.all(REFERENCE, 3);
        Joins.run(
                release,
                () -> SlowSyncs.start(directory.resolve(release), kinds, _ -> options, SYNC),
                joins -> {
                    joins.replaceAll(ZABRA);
                    assertThat(joins.count(ZABRA, REFERENCE)).isGreaterThanOrEqualTo(2);
                    joins.replaceAll(REFERENCE);
                    assertThat(joins.count(REFERENCE, ZABRA)).isGreaterThanOrEqualTo(2);
                });
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("others")
    void theSameHoldsForAllOtherReleases(String release) throws Exception {
        eachServerJoinsAtItsFirstAttemptThereAndBack(release);
    }

    /** It takes clients that send nothing that came with 3.5: see {@code docs/migration.md}. */
    @Test
    @Tag("soak")
    void oneOfTheTimeBeforeIsReplacedAndPutBackUnderOldClients() throws Exception {
        ServerOptions options =
                Ensemble.quick()
                        .withVersion("3.4.10")
                        .withProperty("zookeeper.jmx.log4j.disable", "true");
        List<ServerKind> kinds = Ensemble.all(REFERENCE, 3);
        try (Drill drill = new Drill(Ensemble.startDirect(directory, kinds, options), Pace.CALM)) {
            Ensemble ensemble = drill.ensemble();
            for (ServerKind next : List.of(ZABRA, REFERENCE)) {
                for (Member member : ensemble.members()) {
                    member.stop();
                    member.become(next);
                    ensemble.start(member);
                    drill.awaitWhole("the time after " + member + " came");
                    drill.say(member + " came");
                }
            }
            drill.check();
        }
    }
}
