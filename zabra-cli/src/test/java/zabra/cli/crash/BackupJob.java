package zabra.cli.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import zabra.protocol.Zxid;
import zabra.server.config.DataDirs;
import zabra.storage.FileSystemDisk;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.tools.backup.BackupMetrics;
import zabra.tools.backup.ContinuousBackup;
import zabra.tools.backup.ObjectStore;
import zabra.tools.history.Moment;
import zabra.tools.history.Source;
import zabra.tools.history.Verification;

/** The continuous backup to a directory, its retention and its merges. */
final class BackupJob implements Job {
    static final String STORE = "/store";

    /** What the job finds. The server writes two transactions and a snapshot each day. */
    enum Case {
        /** An empty store. */
        FIRST,
        /** An empty store, and a server that has just written. So no idle mark syncs the store. */
        BUSY,
        /** A series that lacks the last day. */
        NEXT,
        /** A series whose beginning has expired. */
        OLD_OBJECTS,
        /** An expired series, and the one that continues it. */
        OLD_SERIES,
        /** A series with a small piece for each transaction. */
        SMALL_PIECES
    }

    private static final String MERGED = ".*/v1_log_0000000100000001_0000000100000004_.*";
    private static final int DAYS = 6;
    private static final Duration KEEP = Duration.ofDays(2);

    private final Case found;
    private final DataDirs dirs = new DataDirs(Path.of("/data"), Path.of("/data"), true);
    private final Set<String> between = new HashSet<>();

    BackupJob(Case found) {
        this.found = found;
    }

    private boolean beginsEmpty() {
        return found == Case.FIRST || found == Case.BUSY;
    }

    private boolean deletes() {
        return found == Case.OLD_OBJECTS || found == Case.OLD_SERIES;
    }

    private static Instant day(int number) {
        return Instant.EPOCH.plus(Duration.ofDays(number));
    }

    @Override
    public void prepare() throws IOException {
        Files.createDirectory(Path.of(STORE));
        History history = new History(dirs);
        if (found == Case.SMALL_PIECES) {
            history.at(day(DAYS).toEpochMilli()).commit(1).snapshot();
            for (int piece = 0; piece < 4; piece++) {
                history.commit(1);
                copy(dirs, STORE, day(DAYS), Optional.empty());
            }
            return;
        }
        for (int day = 1; day <= DAYS; day++) {
            history.at(day(day).toEpochMilli() - 1000).commit(1).snapshot();
            if (beginsEmpty() && day == DAYS) {
                // The snapshot arrives before the log.
                between.add(History.text(history.tree()));
            }
            history.commit(1);
            if (found == Case.OLD_SERIES && day == 3) {
                // The server has replaced its log, so the backup begins a new series.
                for (Path log : Installation.list(dirs.logFiles(), "log\\.10000000[1-4]")) {
                    Files.delete(log);
                }
            }
            if (deletes() || (found == Case.NEXT && day == DAYS - 1)) {
                copy(dirs, STORE, day(day), Optional.empty());
            }
        }
    }

    @Override
    public void run(int attempt) throws IOException {
        Duration later =
                found == Case.BUSY
                        ? Duration.ofSeconds(attempt)
                        : Duration.ofHours(1 + 3L * attempt);
        copy(
                dirs,
                STORE,
                day(DAYS).plus(later),
                deletes() || found == Case.SMALL_PIECES ? Optional.of(KEEP) : Optional.empty());
    }

    /** One process. After a failure it tries once more, when its next upkeep is due. */
    static void copy(DataDirs dirs, String store, Instant now, Optional<Duration> keep)
            throws IOException {
        StoredHistory files =
                new StoredHistory(
                        FileSystemDisk.forReading(dirs.snapshotFiles()),
                        FileSystemDisk.forReading(dirs.logFiles()));
        long committed;
        try (Source source = Source.open(dirs.data().toString(), dirs.log(), null)) {
            committed = source.end().orElseThrow().zxid();
        }
        List<String> problems = new ArrayList<>();
        ContinuousBackup backup =
                new ContinuousBackup(
                        files,
                        new ContinuousBackup.Settings(
                                ObjectStore.open(store, Map.of()), "server1", keep),
                        Runnable::run,
                        note -> {
                            if (!note.matches("(Began|Copied|Deleted) .*")) {
                                problems.add(note);
                            }
                        },
                        new BackupMetrics(() -> now, _ -> {}));
        for (Instant time : List.of(now, now.plus(Duration.ofHours(1)))) {
            problems.clear();
            try {
                if (backup.copy(committed, "", time) == committed && problems.isEmpty()) {
                    return;
                }
            } catch (IOException | StorageException e) {
                problems.add(e.getMessage());
            }
        }
        throw new IOException(String.join("; ", problems));
    }

    /** The last tree, and the first one that {@code --keep} promises. */
    @Override
    public String state() throws IOException {
        try {
            return History.read(STORE, Moment.END)
                    + (deletes()
                            ? ", and at the cutoff "
                                    + History.read(
                                            STORE, new Moment(Moment.Kind.ZXID, Zxid.of(1, 8)))
                            : "");
        } catch (IOException e) {
            if (beginsEmpty() && e.getMessage().contains("holds neither")) {
                return "no backup";
            }
            throw e;
        }
    }

    /** What {@code zabra verify} says, and which objects the retention has left. */
    @Override
    public String result() throws IOException {
        if (beginsEmpty() && state().equals("no backup")) {
            return "";
        }
        List<String> lines = new ArrayList<>();
        try (Source source = Source.open(STORE, null, null)) {
            Verification.of(source, _ -> {}).forEach(series -> lines.addAll(series.problems()));
        }
        if (found == Case.SMALL_PIECES) {
            // A part that a power cut brings back is deleted by the next merge.
            List<String> log = ObjectStore.open(STORE, Map.of()).list("");
            lines.add("merged: " + log.stream().anyMatch(key -> key.matches(MERGED)));
        }
        if (deletes()) {
            lines.addAll(ObjectStore.open(STORE, Map.of()).list(""));
            // These records hold no data. If one comes back, the next upkeep deletes it.
            lines.removeIf(key -> key.matches(".*/\\.?v1_(history\\.|idle_|log_7fff).*"));
        }
        return String.join("\n", lines);
    }

    @Override
    public Set<String> statesBetween() {
        return between;
    }

    @Override
    public boolean startsServer() {
        return false;
    }
}
