package zabra.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.history.ScriptedServer;
import zabra.tools.history.Source;
import zabra.tools.keys.BackupKeys;

final class EncryptedStoreTest {
    @TempDir Path home;
    private Path place;
    private ObjectStore store;
    private ScriptedServer server;
    private BackupKeys keys;
    private Instant now = Instant.ofEpochSecond(1000);
    private final List<String> notes = new ArrayList<>();

    @BeforeEach
    void aServerAndAKey() throws IOException {
        place = Files.createDirectory(home.resolve("store"));
        store = new DirectoryStore(place);
        server = new ScriptedServer(home.resolve("data"), 0);
        server.commit(1, 6);
        keys = BackupKeys.create(home.resolve("key"));
    }

    private void copy(String name, BackupKeys with, long zxid) throws IOException {
        now = now.plusSeconds(4);
        new ContinuousBackup(
                        server.files(),
                        new ContinuousBackup.Settings(
                                store, name, Optional.of(Duration.ofDays(1)), with),
                        Runnable::run,
                        notes::add,
                        new BackupMetrics(() -> now, _ -> {}))
                .copy(zxid, "prod", now);
    }

    private static long end(Path source, BackupKeys with) throws IOException {
        try (Source opened = Source.open(source.toString(), null, null, with, _ -> {})) {
            return opened.treeAt(Moment.END, new Replay(false, _ -> {}, _ -> {})).point().zxid();
        }
    }

    private List<Series> series() throws IOException {
        return Series.list(new PieceStore(store, keys), "");
    }

    private Piece lastLog() throws IOException {
        return series().getLast().lastLog().orElseThrow();
    }

    @Test
    void onlyTheKeyOpensIt() throws IOException {
        copy("one", keys, 3);
        copy("one", keys, 6);
        assertThat(series()).hasSize(1);
        for (String key : store.list("")) {
            if (!Piece.parse(key).orElseThrow().isGuard()) {
                assertThat(store.get(key))
                        .asString(StandardCharsets.ISO_8859_1)
                        .startsWith("age-encryption.org/v1\n");
            }
        }
        assertThat(end(place, keys)).isEqualTo(6);
        assertThat(end(place.resolve(series().getFirst().name()), keys)).isEqualTo(6);
        assertThatThrownBy(() -> end(place, BackupKeys.NONE))
                .hasMessageContainingAll(keys.id(), "--key-file");
        BackupKeys wrong = BackupKeys.create(home.resolve("wrong"));
        assertThatThrownBy(() -> end(place, wrong)).hasMessageContainingAll(keys.id(), wrong.id());
    }

    @Test
    void aBackupWithAWrongOrNoKeyChangesNothing() throws IOException {
        copy("one", BackupKeys.NONE, 2);
        copy("one", keys, 3);
        List<String> before = store.list("");
        now = now.plus(Duration.ofDays(9));
        for (BackupKeys wrong : List.of(BackupKeys.NONE, BackupKeys.create(home.resolve("x")))) {
            for (String name : List.of("one", "two")) {
                assertThatThrownBy(() -> copy(name, wrong, 6)).hasMessageContaining(keys.id());
            }
        }
        assertThat(store.list("")).isEqualTo(before);
    }

    @Test
    void eachKeyGetsItsSeriesAndTheOldOnesExpire() throws IOException {
        copy("one", BackupKeys.NONE, 2);
        copy("one", keys, 3);
        BackupKeys changed = BackupKeys.add(home.resolve("key"));
        copy("one", changed, 4);
        assertThat(series()).extracting(Series::keyId).containsExactly("", keys.id(), changed.id());
        assertThat(end(place, changed)).isEqualTo(4);
        now = now.plus(Duration.ofDays(2));
        copy("one", changed, 6);
        assertThat(series()).extracting(Series::keyId).containsExactly(changed.id());
    }

    @Test
    void aServerGoesOnWhileAnotherAlreadyHasTheNewKey() throws IOException {
        copy("two", keys, 2);
        BackupKeys changed = BackupKeys.add(home.resolve("key"));
        copy("one", changed, 3);
        notes.clear();
        copy("two", keys, 6);
        assertThat(notes).isEmpty();
        assertThat(end(place, changed)).isEqualTo(6);
    }

    @Test
    void aPlainSeriesNeitherStandsInNorIsSilentlyPassedOver() throws IOException {
        copy("two", BackupKeys.NONE, 6);
        assertThatThrownBy(() -> end(place, keys)).hasMessageContaining("two-");
        copy("one", keys, 3);
        assertThatThrownBy(() -> end(place, keys)).hasMessageContainingAll("two-", "--no-key");
        copy("one", keys, 6);
        try (Source source = Source.open(place.toString(), null, null, keys, _ -> {})) {
            assertThat(source.leftOut()).singleElement().asString().contains("two-");
        }
    }

    @Test
    void aPlainObjectDoesNotReplaceAnEncryptedOne() throws IOException {
        copy("one", keys, 6);
        Piece log = lastLog();
        byte[] content = new PieceStore(store, keys).read(log);
        store.delete(log.key());
        new PieceStore(store, BackupKeys.NONE)
                .write(log.series(), Piece.LOG, 0, 6, log.timeMillis(), ByteBuffer.wrap(content));
        assertThatThrownBy(() -> end(place, keys)).hasMessageContaining("some without one");
    }

    @Test
    void plainFilesBesideTheSeriesAreNotTakenForAServer() throws IOException {
        copy("one", keys, 3);
        Files.move(server.file(""), place.resolve("version-2"));
        assertThat(end(place, keys)).isEqualTo(3);
    }

    @Test
    void anObjectCannotTakeTheNameOfAnother() throws IOException {
        copy("one", keys, 6);
        Piece log = lastLog();
        String other = Series.nameOf("two", now);
        Files.createDirectory(place.resolve(other));
        for (String key :
                List.of(
                        log.key().replace("0000000000000006_", "0000000000000005_"),
                        log.key().replace(log.series(), other))) {
            store.put(key, store.get(log.key()));
            Piece moved = Piece.parse(key).orElseThrow();
            assertThatThrownBy(() -> new PieceStore(store, keys).read(moved))
                    .hasMessageContaining("written under another name");
        }
    }

    @Test
    void aSeriesCanBeNamedByALink() throws IOException {
        copy("one", keys, 6);
        Path series = place.resolve(series().getFirst().name());
        assertThat(end(Files.createSymbolicLink(home.resolve("latest"), series), keys))
                .isEqualTo(6);
    }

    @Test
    void withoutTheOldKeyItNamesASeriesOfTheNewOne() throws IOException {
        copy("one", keys, 3);
        copy("one", BackupKeys.add(home.resolve("key")), 6);
        List<String> newEntry = Files.readAllLines(home.resolve("key")).subList(0, 2);
        BackupKeys newOnly = BackupKeys.read(Files.write(home.resolve("new"), newEntry));
        Path readable = place.resolve(series().getLast().name());
        assertThatThrownBy(() -> end(place, newOnly)).hasMessageContaining("such as " + readable);
        assertThat(end(readable, newOnly)).isEqualTo(6);
    }
}
