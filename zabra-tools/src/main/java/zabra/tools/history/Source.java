package zabra.tools.history;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import zabra.protocol.Zxid;
import zabra.recovery.LaterWrites;
import zabra.recovery.SourceFacts;
import zabra.server.config.ConfigException;
import zabra.server.data.MissingLog;
import zabra.storage.Backup;
import zabra.storage.Disk;
import zabra.storage.FileSystemDisk;
import zabra.storage.SnapshotReader;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.tools.backup.Histories;
import zabra.tools.backup.Inventory;
import zabra.tools.backup.ObjectStore;
import zabra.tools.backup.PieceStore;
import zabra.tools.backup.Series;
import zabra.tools.data.DataLocation;
import zabra.tools.data.DirectorySwap;
import zabra.tools.data.InputFile;
import zabra.tools.data.RestoreTool;
import zabra.tools.keys.BackupKeys;
import zabra.tools.s3.Retries;
import zabra.tree.DataTree;
import zabra.tree.TreeTooLargeException;

/**
 * Opens what a user names as the place of a history: a zoo.cfg, a directory, a backup, a snapshot
 * or log files.
 */
public final class Source implements Closeable {
    private static final String EMPTY = " is empty. If it is a backup, the backup has failed";

    private final List<History> histories = new ArrayList<>();
    private final Map<String, List<String>> damagedRecords = new HashMap<>();
    private final Map<String, Series> series = new HashMap<>();
    private final List<String> leftOut = new ArrayList<>();
    private final Map<Series, String> unreadable = new LinkedHashMap<>();
    private final Path scratch;
    private final BackupKeys keys;
    private List<Series> unknown = List.of();
    private PieceStore store;
    private Path unpacked;
    private Path directory;
    private String cluster = "";

    /** An undo asks twice for the tree before a mistake. Null if no tree is kept. */
    private LastTree lastTree;

    private record LastTree(Moment moment, PastTree<SortedTree> past) {}

    private interface Opener {
        void open(Source source) throws IOException;
    }

    private Source(Path scratch, BackupKeys keys) {
        this.keys = keys;
        this.scratch = scratch;
    }

    /**
     * Opens a path, or an {@code s3://} address.
     *
     * @param log the dataLogDir; null if it was not given
     * @param scratch where a zip archive may be unpacked
     * @param notes is told when a log is missing, or a read waits for a store that is away
     */
    public static Source open(
            String place, Path log, Path scratch, BackupKeys keys, Consumer<String> notes)
            throws IOException {
        return opened(scratch, keys, source -> source.add(place, log, notes));
    }

    /** The same for a source that is not encrypted, such as a server's own files. */
    public static Source open(String place, Path log, Path scratch) throws IOException {
        return open(place, log, scratch, BackupKeys.NONE, _ -> {});
    }

    /** Opens the store of a continuous backup for reading. It waits if the store is away. */
    public static PieceStore store(String place, BackupKeys keys, Consumer<String> notes)
            throws IOException {
        return new PieceStore(
                ObjectStore.open(place, System.getenv(), Retries.forTwoMinutes(notes)), keys);
    }

    /** Opens log files of one directory. */
    public static Source ofLogs(List<Path> files) throws IOException {
        return opened(
                null,
                BackupKeys.NONE,
                source ->
                        source.histories.add(
                                new History(files.getFirst().toString(), SingleFiles.logs(files))));
    }

    /** Opens a zip archive or a snapshot from standard input. The caller has decrypted it. */
    public static Source read(InputStream in, Path scratch) throws IOException {
        return opened(scratch, BackupKeys.NONE, source -> source.unpack("standard input", in));
    }

    /** The files of an archive that is already unpacked. */
    public static Source ofFiles(String name, StoredHistory files) throws IOException {
        return opened(
                null, BackupKeys.NONE, source -> source.histories.add(new History(name, files)));
    }

    private static Source opened(Path scratch, BackupKeys keys, Opener opener) throws IOException {
        Source source = new Source(scratch, keys);
        try {
            opener.open(source);
            return source;
        } catch (IOException | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    private void add(String place, Path log, Consumer<String> notes) throws IOException {
        if (ObjectStore.isRemote(place)) {
            addSeries(place, notes);
            return;
        }
        Path path = Path.of(place);
        if (Files.isDirectory(path)) {
            addDirectory(path, log, notes);
            return;
        }
        FileSystemDisk.refuseBrokenLink(path);
        if (InputFile.needsUnpacking(path)) {
            unpack(place, path);
            return;
        }
        byte[] head = FileKind.head(path);
        if (FileKind.of(head) == FileKind.SNAPSHOT && !keys.isEmpty()) {
            throw keys.notEncrypted(place);
        }
        switch (FileKind.of(head)) {
            case LOG -> histories.add(new History(place, SingleFiles.logs(List.of(path))));
            case SNAPSHOT ->
                    histories.add(
                            new History(
                                    place,
                                    SingleFiles.snapshot(path, SnapshotReader.extension(head))));
            case BACKUP -> unpack(place, path);
            case OTHER -> {
                try {
                    addServer(new DataLocation(path, log), notes);
                } catch (IOException e) {
                    // An empty zoo.cfg is valid if environment variables give the settings.
                    if (head.length == 0 && e.getCause() instanceof ConfigException) {
                        throw new IOException(place + EMPTY, e);
                    }
                    throw e;
                }
            }
        }
    }

    private void addDirectory(Path path, Path log, Consumer<String> notes) throws IOException {
        Path absolute = path.toAbsolutePath().normalize();
        // Files that somebody has put into an encrypted store must not pass for a server's own.
        if (!keys.isEmpty() && ObjectStore.isStore(path)) {
            addSeries(path.toString(), notes);
        } else if (Files.isDirectory(path.resolve("version-2"))) {
            addServer(new DataLocation(path, log), notes);
        } else if (absolute.endsWith("version-2")) {
            addServer(new DataLocation(absolute.getParent(), log), notes);
        } else if (log == null && DataLocation.holds(path, "log.")) {
            Disk disk = FileSystemDisk.forReading(path);
            addFiles(path, new StoredHistory(disk, disk));
        } else {
            addSeries(path.toString(), notes);
        }
    }

    private void addServer(DataLocation location, Consumer<String> notes) throws IOException {
        MissingLog.find(location.dirs())
                .ifPresent(
                        loss -> notes.accept(loss.problem() + ". This source lacks those writes."));
        addFiles(location.dirs().snapshotFiles(), location.history());
        cluster = location.cluster();
    }

    private void addFiles(Path path, StoredHistory files) throws IOException {
        if (files.isUnfinishedCopy()) {
            throw new IOException(
                    path + ": this server has not finished copying its data. Use another server");
        }
        directory = path;
        histories.add(new History(path.toString(), files.withOlderSeries()));
    }

    private void addSeries(String place, Consumer<String> notes) throws IOException {
        store = store(place, keys, notes);
        Histories found = Histories.of(store);
        if (found.all().size() > 1) {
            throw new IOException(HistoryList.text(store, found));
        }
        for (Series one : found.unreadable()) {
            unreadable.put(one, found.problem(one));
            notes.accept("Leaving out " + store.describe(one.name()) + ": " + found.problem(one));
        }
        unknown = found.unknown();
        List<Series> all = new ArrayList<>();
        found.all().forEach(all::addAll);
        all.addAll(found.empty());
        cluster = found.cluster(all);
        for (Series one : all) {
            String name = store.describe(one.name());
            if (keys.isEmpty() || !one.keyId().isEmpty()) {
                histories.add(new History(name, one.history(store)));
                damagedRecords.put(name, found.damagedRecords(one));
                series.put(name, one);
            } else if (all.stream()
                    .noneMatch(other ->
                            !other.keyId().isEmpty()
                                    && (other.lastZxid() >= one.lastZxid()
                                            || found.empty().contains(one)))) {
                // The end of an encrypted series would silently be an earlier moment.
                throw keys.notEncrypted(name);
            } else {
                leftOut.add(name);
            }
        }
        if (histories.isEmpty()) {
            throw new IOException(
                    place
                            + (unreadable.isEmpty()
                                    ? " holds neither a server's data nor a continuous backup"
                                    : " holds no backup that this user can read"));
        }
    }

    private void unpack(String place, Path file) throws IOException {
        try (InputStream stored = Files.newInputStream(file)) {
            InputStream in = InputFile.plain(place, stored, keys);
            if (InputFile.head(in).length == 0) {
                throw new IOException(place + EMPTY);
            }
            unpack(place, in);
        } catch (StorageException e) {
            // The decryption and the decompression name the file themselves.
            throw !keys.isEmpty() || e.getMessage().startsWith(place)
                    ? e
                    : new StorageException(e.kind(), place + ": " + e.getMessage(), e);
        }
    }

    private void unpack(String name, InputStream stream) throws IOException {
        InputStream in = new BufferedInputStream(stream);
        byte[] head = InputFile.head(in);
        FileKind kind = FileKind.of(head);
        unpacked = Files.createTempDirectory(scratch, RestoreTool.UNPACKED);
        if (kind == FileKind.SNAPSHOT) {
            Path file = unpacked.resolve("snapshot");
            Files.copy(in, file);
            histories.add(
                    new History(name, SingleFiles.snapshot(file, SnapshotReader.extension(head))));
        } else if (kind == FileKind.LOG) {
            Path file = unpacked.resolve("log.0");
            Files.copy(in, file);
            histories.add(new History(name, SingleFiles.logs(List.of(file))));
        } else {
            Disk disk = new FileSystemDisk(unpacked, false);
            cluster = Backup.restore(in, disk, disk).cluster();
            in.transferTo(OutputStream.nullOutputStream());
            histories.add(new History(name, new StoredHistory(disk, disk)));
        }
    }

    /** The one that reaches furthest comes first. Only a continuous backup has more than one. */
    List<History> histories() {
        return histories;
    }

    /** Damage beside the snapshots and the log, which does not prevent a restore. */
    List<String> damagedRecords(History history) {
        return damagedRecords.getOrDefault(history.name(), List.of());
    }

    /** The full names of the series that cannot be read, each with the reason. */
    Map<String, String> unreadable() {
        Map<String, String> named = new LinkedHashMap<>();
        unreadable.forEach((one, reason) -> named.put(store.describe(one.name()), reason));
        return named;
    }

    /** An unreadable series may have a later end, or be the only copy of the real data. */
    private void requireOneHistory() throws IOException {
        if (!unknown.isEmpty()) {
            throw new IOException(
                    "the data that you want may be in %s: %s. Nothing proves that the other directories have the same history. Use a user who can read the whole store. Or name %s instead of the store, which may end earlier or have other data"
                            .formatted(
                                    store.describe(unknown.getFirst().name()),
                                    unreadable.get(unknown.getFirst()),
                                    String.join(
                                            " or ",
                                            histories.stream().map(History::name).toList())));
        }
    }

    /** Those that have the end. The end of another series would silently be an earlier moment. */
    private List<History> furthest() {
        Series best = series.get(histories.getFirst().name());
        if (best == null) {
            return histories;
        }
        return histories.stream()
                .filter(history -> series.get(history.name()).lastZxid() == best.lastZxid())
                .toList();
    }

    /** The series that are not read, because a key is given and they are not encrypted. */
    public List<String> leftOut() {
        return leftOut;
    }

    /** When a series last had all of its server's transactions; empty for other histories. */
    Optional<Instant> completeAt(History history) throws IOException {
        Series found = series.get(history.name());
        return found == null ? Optional.empty() : Inventory.completeAt(store, found);
    }

    /** The {@code cluster.name} of the server that had this data; empty if it is unknown. */
    public String cluster() {
        return cluster;
    }

    /** The snapshot directory, if the source is a server's data. */
    public Optional<Path> directory() {
        return Optional.ofNullable(directory);
    }

    /** Builds the tree of a moment, or says which moments are covered. */
    public PastTree<DataTree> treeAt(Moment moment, Replay replay) throws IOException {
        return build(moment, replay, ReplayTarget.InHeap::new);
    }

    /** The same within a limit of heap. The caller closes the tree. */
    public PastTree<SortedTree> sortedTreeAt(Moment moment, Replay replay, Scratch room)
            throws IOException {
        if (lastTree != null && lastTree.moment().equals(moment)) {
            return lastTree.past();
        }
        lastTree = null;
        List<String> warnings = new ArrayList<>();
        Replay noting = new Replay(replay.unverified(), replay.progress(), warnings::add);
        try {
            PastTree<SortedTree> past = build(moment, noting, () -> new HeapTree(room.heapBytes()));
            if (past.verified() && warnings.isEmpty() && moment.kind() == Moment.Kind.BEFORE_ZXID) {
                lastTree = new LastTree(moment, past);
            }
            return past;
        } catch (TreeTooLargeException e) {
            warnings.clear();
            return build(moment, noting, () -> new SortedTreeBuilder(room));
        } finally {
            warnings.forEach(replay.warnings());
        }
    }

    /** The time of a transaction; empty if the logs that reach furthest do not have it. */
    public OptionalLong timeOf(long zxid) throws IOException {
        return LaterWrites.timeIn(histories.getFirst().files(), zxid);
    }

    /** The last transaction in the files. */
    public Optional<Point> end() throws IOException {
        requireOneHistory();
        List<History> furthest = furthest();
        for (History history : furthest.subList(0, furthest.size() - 1)) {
            try {
                return history.find(Moment.END);
            } catch (StorageException e) {
                // The next one has the same end.
            }
        }
        return furthest.getLast().find(Moment.END);
    }

    private <T> PastTree<T> build(Moment moment, Replay replay, Supplier<ReplayTarget<T>> targets)
            throws IOException {
        requireOneHistory();
        requireSnapshot();
        List<String> reasons = new ArrayList<>();
        for (History history : moment.equals(Moment.END) ? furthest() : histories) {
            try {
                Optional<Point> point = history.find(moment);
                if (point.isPresent()) {
                    return replay.load(history, point.get(), targets);
                }
                reasons.add(history.range());
            } catch (StorageException e) {
                reasons.add(e.getMessage());
            }
        }
        String problem =
                moment.equals(Moment.END)
                        ? "the files give no tree: "
                        : "the files do not have the moment " + moment + ": ";
        throw new MissingMomentException(problem + String.join("; ", reasons), advice(moment));
    }

    /** No other moment would help on an empty disk. */
    private void requireSnapshot() throws IOException {
        StoredHistory files = histories.getFirst().files();
        if (directory != null && files.snapshots().isEmpty()) {
            throw new MissingMomentException(
                    directory
                            + (files.logs().isEmpty()
                                    ? " has no snapshot and no log, so this server has no data"
                                    : " has no snapshot, and the log alone gives no tree"),
                    ". " + DataLocation.NO_DATA_ADVICE);
        }
    }

    private String advice(Moment moment) throws IOException {
        if (moment.equals(Moment.END)) {
            return histories.size() == 1
                    ? ""
                    : ". You can name another directory of the store, which may end earlier: "
                            + histories.get(1).name();
        }
        return (beginsAfter(moment)
                        ? ". The files begin later. Name a later moment, or use an older backup"
                        : ". For the last transaction, use 'end'")
                + (leftOut.isEmpty()
                        ? ""
                        : ". These directories are not encrypted, so name one with --no-key to read"
                                + " it: "
                                + String.join(", ", leftOut))
                + (directory != null && Files.isDirectory(directory.resolveSibling("saved-1"))
                        ? ". The files from before a restore are in "
                                + directory.resolveSibling("saved-N")
                        : "");
    }

    private boolean beginsAfter(Moment moment) throws IOException {
        for (History history : histories) {
            if (history.first().filter(moment::isBefore).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** What the rules of a restore need to know of a tree of this source. */
    public SourceFacts facts(PastTree<DataTree> past) throws IOException {
        return new SourceFacts(past.point().zxid(), past.tree().digest(), epoch());
    }

    /** The newest epoch that the files show. */
    private long epoch() throws IOException {
        History history = histories.getFirst();
        StoredHistory files = history.files();
        AtomicLong zxid =
                new AtomicLong(
                        Stream.concat(files.snapshots().stream(), files.logs().stream())
                                .mapToLong(StoredHistory.DataFile::zxid)
                                .max()
                                .orElse(0));
        try {
            history.walk(
                    history.startFor(_ -> true),
                    txn -> {
                        zxid.accumulateAndGet(txn.zxid(), Math::max);
                        return true;
                    },
                    _ -> {});
        } catch (StorageException e) {
            // A damaged end must not prevent the restore of an earlier moment.
        }
        unreadable.keySet().forEach(one -> zxid.accumulateAndGet(one.lastZxid(), Math::max));
        return Math.max(Zxid.epoch(zxid.get()), files.acceptedEpoch());
    }

    @Override
    public void close() throws IOException {
        if (unpacked != null) {
            DirectorySwap.delete(unpacked);
        }
    }
}
