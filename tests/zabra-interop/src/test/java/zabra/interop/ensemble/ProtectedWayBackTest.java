package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.interop.server.ServerKind.REFERENCE;
import static zabra.interop.server.ServerKind.ZABRA;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.interop.server.Releases;
import zabra.interop.server.ServerOptions;

/**
 * The way back to ZooKeeper with TLS and passwords between the servers, with an observer, and with
 * a leader that is killed half way. It has the load and the options of {@link ReleasesTest}.
 */
@Tag("soak")
@EnabledOnOs(value = OS.LINUX, disabledReason = "slows syncs down with LD_PRELOAD")
final class ProtectedWayBackTest {
    private static final int OBSERVER = 4;

    @TempDir Path directory;

    static List<String> releases() {
        return Releases.chosen(List.of("3.8.4"));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void eachServerJoinsAtItsFirstAttempt(String release) throws Exception {
        Path home = Files.createDirectories(directory.resolve(release));
        ServerOptions stores = EncryptedEnsembleTest.stores(Joins.options(release), home);
        ServerOptions passwords = AuthenticatedEnsembleTest.passwords(stores, home, "s3cret");
        ServerOptions options =
                AuthenticatedEnsembleTest.strict(passwords).with("sslQuorum", "true");
        Joins.run(
                release,
                () ->
                        SlowSyncs.start(
                                home,
                                Ensemble.all(ZABRA, OBSERVER),
                                id ->
                                        id == OBSERVER
                                                ? options.with("peerType", "observer")
                                                : options,
                                Duration.ofMillis(5)),
                ProtectedWayBackTest::goBack);
    }

    private static void goBack(Joins joins) {
        Ensemble ensemble = joins.ensemble();
        joins.replace(ensemble.member(OBSERVER), REFERENCE);
        joins.replace(ensemble.followers().getFirst(), REFERENCE);
        Member killed = ensemble.leader();
        joins.elect(killed::kill);
        joins.join(List.of(killed));
        // Either product may have won. The last follower must find a leader of Zabra, too.
        if (ensemble.leader().kind() == REFERENCE) {
            joins.replace(ensemble.leader(), REFERENCE);
        }
        joins.replaceAll(REFERENCE);
        assertThat(joins.count(REFERENCE, ZABRA)).isGreaterThanOrEqualTo(3);
        assertThat(ensemble.isAll(REFERENCE)).isTrue();
    }
}
