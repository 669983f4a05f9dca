package zabra.tools.s3.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.tools.backup.BackupMetrics;
import zabra.tools.backup.ContinuousBackup;
import zabra.tools.backup.Histories;
import zabra.tools.backup.ObjectStore;
import zabra.tools.backup.PieceStore;
import zabra.tools.history.ScriptedServer;
import zabra.tools.keys.BackupKeys;

/** A lifecycle rule has archived objects, which the bucket still lists. */
final class ArchivedObjectsTest extends WithFakeS3 {
    private ObjectStore store;
    private ScriptedServer server;
    private ContinuousBackup backup;

    @BeforeEach
    void aBackup() throws IOException {
        setKey();
        store = ObjectStore.open("s3://b", environment, retries());
        server = new ScriptedServer(home.resolve("data"), 0);
        server.commit(1, 3);
        restart();
        copy(3);
    }

    private void restart() {
        backup =
                new ContinuousBackup(
                        server.files(),
                        new ContinuousBackup.Settings(store, "one", Optional.empty()),
                        Runnable::run,
                        notes::add,
                        new BackupMetrics(() -> now, _ -> {}));
    }

    private void copy(long zxid) throws IOException {
        now = now.plus(Duration.ofHours(1));
        assertThat(backup.copy(zxid, "", now)).isEqualTo(zxid);
    }

    private void archive(String part, boolean readable) throws IOException {
        for (String key : store.list("")) {
            if (key.contains(part)) {
                s3.classes.put(key, "GLACIER");
                if (!readable) {
                    s3.fixed.put(
                            "/b/" + key, FakeS3.Reply.error(403, "InvalidObjectState", "archived"));
                }
            }
        }
    }

    private long series() throws IOException {
        return store.list("").stream().map(key -> key.split("/", 2)[0]).distinct().count();
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1_", "v1_snapshot"})
    void theNextRunCopiesANewSnapshot(String archived) throws IOException {
        archive(archived, false);
        server.commit(4, 4);
        restart();
        copy(4);
        assertThat(notes)
                .anyMatch(note -> note.matches("Began .* has the storage class GLACIER.*"));
        Histories found = Histories.of(new PieceStore(store, BackupKeys.NONE));
        assertThat(found.all()).hasSize(1);
        assertThat(store.findArchived(found.all().getFirst().getFirst().name())).isEmpty();
        assertThat(found.all().getFirst().getFirst().lastZxid()).isEqualTo(4);
    }

    @Test
    void aRunningBackupNoticesItInItsUpkeep() throws IOException {
        archive("v1_snapshot", false);
        copy(3);
        copy(3);
        assertThat(series()).isEqualTo(2);
    }

    @Test
    void aStoreThatServesThatClassKeepsItsSeries() throws IOException {
        archive("v1_", true);
        restart();
        copy(3);
        assertThat(series()).isEqualTo(1);
    }
}
