package zabra.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.protocol.Zxid;

/**
 * The file {@code newestLog} beside the snapshots. It records the newest snapshot and log file, so
 * that a start notices when the directory of the log is empty, or is another one.
 *
 * <p>Invariant: the first transaction of the recorded log is durable. The record changes before
 * that log is truncated away. ZooKeeper does not update the record.
 */
public final class NewestLog {
    static final String NAME = "newestLog";

    private static final String PAGE = " \"A lost log\" in docs/recovery.md";
    private static final int LENGTH_MAX = 64;
    private static final String ZXID = "([0-7]?[0-9a-f]{1,15})";
    private static final Pattern TEXT =
            Pattern.compile("snapshot\\." + ZXID + "(?: log\\." + ZXID + " ([0-9a-f]{1,8}))?\n");

    /**
     * @param log empty if the server has replaced all its files, and has logged nothing since
     */
    private record Recorded(long snapshot, Optional<LogStart> log) {
        static Optional<Recorded> parse(String text) {
            Matcher parts = TEXT.matcher(text);
            if (!parts.matches()) {
                return Optional.empty();
            }
            Optional<LogStart> log =
                    Optional.ofNullable(parts.group(2))
                            .map(zxid -> new LogStart(hex(zxid), hex(parts.group(3))));
            return Optional.of(new Recorded(hex(parts.group(1)), log));
        }

        private static long hex(String digits) {
            return Long.parseLong(digits, 16);
        }

        String text() {
            return StorageNames.snapshot(snapshot, Snapshots.Compression.NONE)
                    + log.map(each -> " " + each.name() + " " + Long.toHexString(each.checksum()))
                            .orElse("")
                    + "\n";
        }
    }

    private NewestLog() {}

    /**
     * Says what is missing, and what to do; empty if the directories have the recorded log, or no
     * record.
     */
    public static Optional<StorageException> findLoss(Disk snapshots, Disk logs)
            throws IOException {
        // A running server creates the log before the record, so the record is read first.
        Optional<String> text = text(snapshots);
        List<StorageNames.Named> states = StorageNames.snapshots(snapshots);
        if (text.isEmpty() || states.isEmpty()) {
            return Optional.empty();
        }
        Optional<Recorded> recorded = Recorded.parse(text.get());
        if (recorded.isEmpty()) {
            return Optional.of(
                    lost(
                            "The transaction log may be missing: "
                                    + snapshots.describe(NAME)
                                    + " should name the newest log file, but is damaged",
                            snapshots));
        }
        List<StorageNames.Named> files = files(logs);
        long newestState = states.getFirst().zxid();
        if (states.size() == 1 && newestState != recorded.get().snapshot()) {
            // The state of a leader has replaced all files, and the record was not updated.
            return Optional.empty();
        }
        Optional<LogStart> log = recorded.get().log();
        boolean present =
                log.isPresent()
                        ? has(logs, log.get(), files, newestState)
                        : files.isEmpty() || files.getFirst().zxid() > recorded.get().snapshot();
        if (present) {
            return Optional.empty();
        }
        String missing = "The transaction log is missing: " + logs.describe("");
        if (files.isEmpty()) {
            return Optional.of(
                    lost(
                            missing
                                    + " has no log file. This server had written "
                                    + log.orElseThrow().name()
                                    + ", and its newest snapshot ends at "
                                    + Zxid.toString(newestState),
                            snapshots));
        }
        return Optional.of(
                new StorageException(
                        StorageException.Kind.WITHOUT_LOG,
                        missing
                                + " has log files, but "
                                + log.map(each ->
                                                "not the "
                                                        + each.name()
                                                        + " that this server has written")
                                        .orElse("a leader's state has replaced them"),
                        ". If a volume has come back, the newer writes may be hidden below its"
                                + " mount point. Keep both logs, and see"
                                + PAGE,
                        null));
    }

    private static StorageException lost(String problem, Disk snapshots) {
        return new StorageException(
                StorageException.Kind.WITHOUT_LOG,
                problem,
                ". If dataLogDir is wrong or not mounted, correct that. If the log is lost for"
                    + " good, start all servers, and they go on from the best data that is left."
                    + " Only to choose that data yourself, or with db.autocreate=agreed, stop all"
                    + " servers and delete "
                        + snapshots.describe(NAME)
                        + ". See"
                        + PAGE,
                null);
    }

    private static List<StorageNames.Named> files(Disk logs) throws IOException {
        try {
            return StorageNames.logs(logs);
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private static boolean has(
            Disk logs, LogStart log, List<StorageNames.Named> files, long newestState)
            throws IOException {
        try {
            Optional<LogStart> found = LogStart.read(logs, log.zxid());
            if (found.isPresent()) {
                return found.get().equals(log);
            }
        } catch (StorageException damaged) {
            // The file is there. Recovery reports the damage if it needs the file.
            return true;
        }
        Optional<StorageNames.Named> next =
                files.stream().filter(file -> file.zxid() > log.zxid()).findFirst();
        if (next.isEmpty() || files.getFirst().zxid() > newestState + 1) {
            return false;
        }
        boolean purged = files.getFirst().zxid() > log.zxid();
        boolean truncated = Zxid.epoch(next.get().zxid()) > Zxid.epoch(log.zxid());
        return purged || truncated;
    }

    /** Whether a later start would notice an empty directory of the log. */
    public static boolean isRecorded(Disk snapshots) throws IOException {
        return recorded(snapshots).isPresent();
    }

    /**
     * Whether Zabra has written the newest snapshot. ZooKeeper records none, so this is false after
     * the way back, from ZooKeeper's first snapshot on. Without any snapshot, the newest log
     * decides.
     */
    public static boolean hasZabraWrittenLast(Disk snapshots, Disk logs) throws IOException {
        List<StorageNames.Named> states = StorageNames.snapshots(snapshots);
        List<StorageNames.Named> files = states.isEmpty() ? files(logs) : List.of();
        if (!files.isEmpty()) {
            try (TxnLogReader reader = new TxnLogReader(logs, files.getLast().name())) {
                return reader.isMarked();
            }
        }
        return text(snapshots)
                .flatMap(Recorded::parse)
                .filter(recorded ->
                        states.stream().allMatch(each -> each.zxid() <= recorded.snapshot()))
                .isPresent();
    }

    /** The name of the recorded log file. */
    static Optional<String> name(Disk snapshots) throws IOException {
        return recorded(snapshots).map(LogStart::name);
    }

    private static Optional<LogStart> recorded(Disk snapshots) throws IOException {
        return text(snapshots).flatMap(Recorded::parse).flatMap(Recorded::log);
    }

    /**
     * Records the newest log, if the disk allows that. A server calls it when it has decided to go
     * on with what it has recovered. If the recorded log is not there, a {@link LostLog} says so.
     */
    public static void recordFound(Disk snapshots, Disk logs) throws IOException {
        Optional<StorageException> loss = findLoss(snapshots, logs);
        if (loss.isPresent()) {
            LostLog.write(snapshots, loss.get().problem());
            forget(snapshots);
        }
        Optional<LogStart> newest = LogStart.newest(logs, Long.MAX_VALUE);
        if (newest.isPresent()) {
            advance(snapshots, newest, false);
        } else if (isRecorded(snapshots)) {
            forget(snapshots);
        }
    }

    /**
     * Records the newest snapshot. On a full disk an older record stays, which also shows a lost
     * log.
     *
     * @param log empty to keep the recorded one
     * @param required whether to fail if no log is recorded afterwards
     */
    static void advance(Disk snapshots, Optional<LogStart> log, boolean required)
            throws IOException {
        Optional<LogStart> before = recorded(snapshots);
        try {
            if (log.isPresent() || before.isPresent()) {
                write(snapshots, log.or(() -> before));
            }
        } catch (IOException e) {
            if (required && before.isEmpty()) {
                throw e;
            }
        }
    }

    /** Call it before the transactions after {@code last} are removed. */
    static void keepUpTo(Disk snapshots, Disk logs, long last) throws IOException {
        if (recorded(snapshots).filter(log -> log.zxid() > last).isEmpty()) {
            return;
        }
        Optional<LogStart> newest = LogStart.newest(logs, last);
        if (newest.isPresent()) {
            write(snapshots, newest);
        } else {
            forget(snapshots);
        }
    }

    /** A leader's state has replaced the files. The old log may still be on another volume. */
    static void recordReplaced(Disk snapshots) throws IOException {
        if (!isRecorded(snapshots)) {
            write(snapshots, Optional.empty());
        }
    }

    private static void write(Disk snapshots, Optional<LogStart> log) throws IOException {
        List<StorageNames.Named> states = StorageNames.snapshots(snapshots);
        String text = new Recorded(states.isEmpty() ? 0 : states.getFirst().zxid(), log).text();
        if (!text(snapshots).equals(Optional.of(text))) {
            DurableFiles.replace(snapshots, NAME, text.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Call it before all logs are removed. */
    static void forget(Disk snapshots) throws IOException {
        if (snapshots.exists(NAME)) {
            snapshots.delete(NAME);
        }
        // An earlier process may have ended between the deletion and the sync.
        snapshots.syncDirectory();
    }

    private static Optional<String> text(Disk snapshots) throws IOException {
        if (!snapshots.exists(NAME)) {
            return Optional.empty();
        }
        try (DiskFile file = snapshots.openForRead(NAME)) {
            byte[] bytes = DiskFileStreams.input(file).readNBytes(LENGTH_MAX);
            return Optional.of(new String(bytes, StandardCharsets.US_ASCII));
        }
    }
}
