package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.storage.StorageException;

/** Real servers whose files have flipped bits, or whose log is lost. */
@Tag("slow")
@Timeout(120)
final class DamagedFilesTest extends RealMembers {
    @ParameterizedTest
    @CsvSource({"1, log., 3", "3, snapshot., 3", "4, log., 4"})
    void aDamagedMemberCopiesTheStateOfTheLeader(int sid, String prefix, int count)
            throws Exception {
        begin(count);
        servers.get(sid).close();
        flip(sid, prefix);
        Map<String, String> before = files(sid, prefix);

        start(sid);

        assertHasData(sid);
        assertThat(files(sid, "damaged-1." + prefix).values())
                .containsExactlyElementsOf(before.values());
        assertThat(metric(sid, "set_aside_files")).isPositive();
        assertThat(metric(sid, "damage_unrepaired")).isZero();
        servers.get(sid).close();
        start(sid);
        assertHasData(sid);
        assertThat(files(sid, "damaged-2.")).isEmpty();
    }

    @Test
    void withoutALeaderDamagedMembersWaitAndChangeNothing() throws Exception {
        begin(3);
        stop();
        flip(1, "log.");
        flip(2, "log.");
        List<Map<String, String>> before = List.of(files(1, ""), files(2, ""));
        Path kept = Files.move(data(3), directory.resolve("kept"));

        for (int sid = 1; sid <= 3; sid++) {
            start(sid);
        }
        awaitAnotherNewEnsemble();

        for (int sid = 1; sid <= 3; sid++) {
            assertThat(word(sid, "srvr")).contains("not currently serving");
        }
        stop();
        assertThat(List.of(files(1, ""), files(2, ""))).isEqualTo(before);
        assertThat(files(3, "snapshot.")).as("a new database").isEmpty();

        Files.move(data(3), directory.resolve("empty"));
        Files.move(kept, data(3));
        flip(2, "log.");
        for (int sid = 1; sid <= 3; sid++) {
            start(sid);
        }
        assertHasData(1);
    }

    /** Empty servers that start later show that there was time to begin a new ensemble. */
    private void awaitAnotherNewEnsemble() throws Exception {
        List<String> own = new ArrayList<>(settings);
        own.removeIf(line -> line.startsWith("server."));
        own.addAll(List.of(line(5), line(6)));
        start(5, own);
        start(6, own);
        awaitServing(5);
        awaitServing(6);
    }

    @Test
    void aDamagedSingleServerDoesNotStart() throws Exception {
        begin(1);
        stop();
        flip(1, "log.");
        assertThatThrownBy(() -> start(1))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("Nothing was changed");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aDamagedOneOfTwoVotersCopiesTheOther(int sid) throws Exception {
        begin(2);
        stop();
        flip(sid, "log.");

        start(1);
        start(2);

        assertHasData(1);
        assertHasData(2);
    }

    @ParameterizedTest
    @CsvSource({"1, log.", "3, log.", "3, snapshot."})
    void damageAtRestIsCoveredOnAllServersAtOnce(int count, String prefix) throws Exception {
        settings.add("scrub.interval=50ms");
        begin(count);
        for (int sid : servers.keySet()) {
            await(() -> metric(sid, "scrub_passes_count") > 0);
            assertThat(metric(sid, "damaged_files")).isZero();
            flip(sid, prefix);
            await(() -> metric(sid, "damaged_files") > 0);
            assertThat(metric(sid, "damage_unrepaired")).isZero();
        }

        stop();

        for (int sid = 1; sid <= count; sid++) {
            start(sid);
        }
        for (int sid : servers.keySet()) {
            assertHasData(sid);
            assertThat(files(sid, "damaged-")).isEmpty();
        }
    }

    @Test
    void aMemberWithoutItsLogVotesOnlyAfterItHasCopiedTheState() throws Exception {
        begin(3);
        stop();
        loseLog(3);
        // The second start finds the same facts.
        for (int i = 0; i < 2; i++) {
            servers.get(3).close();
            start(3);
            await(() -> word(3, "safe").contains("because its transaction log is missing"));
            assertThat(word(3, "safe")).contains("server-log-missing");
        }
        start(1);
        await(() -> word(1, "safe").contains("it does not vote"));
        assertThat(word(1, "isro")).isNotEqualTo("rw");

        start(2);
        assertHasData(3);
        assertThat(word(3, "safe")).doesNotContain("server-log-");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void withAgreedOnlyAPersonLetsServersGoOnWithoutTheirLogs(int count) throws Exception {
        settings.add("db.autocreate=agreed");
        begin(count);
        stop();
        for (int sid = 1; sid <= count; sid++) {
            loseLog(sid);
        }
        if (count == 1) {
            assertThatThrownBy(() -> start(1))
                    .hasMessageContaining("delete " + data(1).resolve("newestLog"));
        }
        for (int sid = 1; sid <= count; sid++) {
            Files.delete(data(sid).resolve("newestLog"));
            start(sid);
        }
        awaitServing(1);
    }

    @Test
    void aLogThatComesBackWhileTheServerWaitsIsLoaded() throws Exception {
        begin(3);
        stop();
        // Only the voter with the newest snapshot reads its files again. A voter that has joined
        // late has a newer snapshot than the others.
        int chosen = 1;
        for (int sid = 2; sid <= 3; sid++) {
            chosen = newestSnapshot(sid).compareTo(newestSnapshot(chosen)) >= 0 ? sid : chosen;
        }
        String log = files(chosen, "log.").keySet().iterator().next();
        Path away = Files.copy(data(chosen).resolve(log), directory.resolve("away"));
        for (int sid = 1; sid <= 3; sid++) {
            loseLog(sid);
        }
        start(chosen);
        Files.move(away, data(chosen).resolve(log));

        start(chosen % 3 + 1);
        start((chosen + 1) % 3 + 1);
        assertHasData(1);
    }

    private String newestSnapshot(int sid) throws IOException {
        return Collections.max(files(sid, "snapshot.").keySet());
    }

    @Test
    void theStatusReportsALostLogUntilTheOperatorHasLooked() throws Exception {
        begin(1);
        stop();
        loseLog(1);
        for (int i = 0; i < 2; i++) {
            stop();
            start(1);
            awaitServing(1);
            await(() -> word(1, "safe").contains("server-log-lost"));
        }
        Files.delete(data(1).resolve("lostLog"));
        await(() -> !word(1, "safe").contains("server-log-lost"));
    }

    @Test
    void anOldLogThatComesBackIsNotReplayedOnAnotherHistory() throws Exception {
        begin(1);
        stop();
        Path old = Files.move(data(1).resolve("log.1"), directory.resolve("old"));
        start(1);
        try (WireClient client = WireClient.open(ports.getFirst())) {
            assertThat(client.create("/other", "data")).isZero();
        }
        stop();
        // This start writes a snapshot of the new history.
        start(1);
        stop();
        Files.move(old, data(1).resolve("log.1"), StandardCopyOption.REPLACE_EXISTING);

        assertThatThrownBy(() -> start(1)).hasMessageContaining("Keep both logs");
    }
}
