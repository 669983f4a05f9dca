package zabra.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.storage.BeforeRemoval.ShortenedLog;

/**
 * Keeps the snapshots and logs of one moment as hard links, until {@link ReplacedData} has written
 * its copy. The time for that does not grow with the files. Each link has the prefix {@code
 * replacing-NUMBER.}.
 *
 * <p>A truncation shortens one log in place, and so also its link. The file {@code tail} has the
 * bytes that this log loses.
 *
 * <p>The file {@code list} names the links, and exists while they may be the last copy. Before and
 * after that time it is called {@code unused}, and the links may be deleted.
 */
final class LinkedFiles {
    private static final Pattern NAME = Pattern.compile("replacing-(\\d{1,18})\\.(.+)");
    private static final String LIST = "list";
    private static final String UNUSED = "unused";
    private static final String TAIL = "tail";

    /**
     * What the file {@code list} says.
     *
     * @param why what has happened to the data, for the log
     */
    private record Contents(String why, Optional<ShortenedLog> shortened, List<String> files) {
        String text() {
            String cut = shortened.map(log -> log.file() + " " + log.end()).orElse("");
            return why + "\n" + cut + "\n" + String.join(" ", files) + "\n";
        }

        static Contents parse(String text) {
            Matcher lines = Pattern.compile("(.*)\n(?:(\\S+) (\\d{1,18}))?\n(.*)\n").matcher(text);
            if (!lines.matches()) {
                throw new StorageException("the list of its files is damaged");
            }
            return new Contents(
                    lines.group(1),
                    Optional.ofNullable(lines.group(2))
                            .map(log -> new ShortenedLog(log, Long.parseLong(lines.group(3)))),
                    List.of(lines.group(4).split(" ")));
        }
    }

    /** The two directories as they were. */
    record Data(String why, Disk snapshots, Disk logs) {}

    private final Disk snapshots;
    private final Disk logs;
    private final long number;
    private final String prefix;

    LinkedFiles(Disk snapshots, Disk logs, long number) {
        this.snapshots = snapshots;
        this.logs = logs;
        this.number = number;
        this.prefix = "replacing-" + number + ".";
    }

    /** The numbers of all links in a directory, in ascending order. */
    static List<Long> numbers(Disk disk) throws IOException {
        return disk.list().stream()
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .map(name -> Long.parseLong(name.group(1)))
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether a file, with or without the prefix of a link, is in the directory of the logs. */
    static boolean belongsToLogs(String name) {
        Matcher link = NAME.matcher(name);
        return link.matches()
                ? link.group(2).equals(TAIL) || StorageNames.looksLikeLog(link.group(2))
                : StorageNames.looksLikeLog(name);
    }

    /** The names of the files that have a link in this directory. Deleting those frees no room. */
    static Set<String> originals(Disk disk) throws IOException {
        return disk.list().stream()
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .map(name -> name.group(2))
                .collect(Collectors.toSet());
    }

    /** Whether the links would lose bytes if that log is shortened. */
    boolean needs(ShortenedLog log) throws IOException {
        if (!areNeeded() || !logs.exists(prefix + log.file())) {
            return false;
        }
        return contents()
                .shortened()
                .filter(own -> own.file().equals(log.file()) && own.end() <= log.end())
                .isEmpty();
    }

    /**
     * Deletes the links that the copy does not need: the snapshots before the newest intact one,
     * and their logs. The room for the copy may have to come from those files.
     */
    void releaseOlderFiles() throws IOException {
        Data data = open();
        StorageNames.Named base =
                new SnapshotSearch(data.snapshots())
                        .newest(each ->
                                SnapshotReader.read(
                                        data.snapshots(), each.name(), new EmptyVisitor()));
        if (base == null) {
            return;
        }
        List<StorageNames.Named> oldLogs = new ArrayList<>(StorageNames.logs(data.logs()));
        oldLogs.removeAll(OverlappingLogs.in(data.logs()).from(base.zxid()));
        for (StorageNames.Named snapshot : StorageNames.snapshots(data.snapshots())) {
            if (snapshot.zxid() < base.zxid()) {
                snapshots.delete(prefix + snapshot.name());
            }
        }
        // A snapshot must not outlive its logs.
        snapshots.syncDirectory();
        for (StorageNames.Named log : oldLogs) {
            logs.delete(prefix + log.name());
        }
    }

    private Contents contents() throws IOException {
        try (DiskFile list = snapshots.openForRead(prefix + LIST)) {
            byte[] text = DiskFileStreams.input(list).readAllBytes();
            return Contents.parse(new String(text, StandardCharsets.UTF_8));
        }
    }

    long number() {
        return number;
    }

    /** Whether the links may be the last copy. */
    boolean areNeeded() throws IOException {
        return snapshots.exists(prefix + LIST);
    }

    /** Makes the links durably. Returns false if a file system has no hard links. */
    boolean create(String why, Optional<ShortenedLog> shortened) throws IOException {
        List<String> files = new ArrayList<>();
        StorageNames.snapshots(snapshots).forEach(each -> files.add(each.name()));
        List<StorageNames.Named> logFiles = StorageNames.logs(logs);
        logFiles.forEach(each -> files.add(each.name()));
        if (!logFiles.isEmpty() && !TxnLogReader.hasRecord(logs, files.getLast())) {
            // The server would write its next transactions into this empty file.
            files.removeLast();
        }
        try (DiskFile list = snapshots.open(prefix + UNUSED)) {
            String text = new Contents(why, shortened, files).text();
            DiskFileStreams.output(list).write(text.getBytes(StandardCharsets.UTF_8));
            list.sync();
        }
        snapshots.syncDirectory();
        for (String name : files) {
            if (!diskOf(name).link(name, prefix + name)) {
                deleteIfUnused();
                return false;
            }
        }
        if (shortened.isPresent()) {
            copyTail(shortened.get());
        }
        syncDirectories();
        snapshots.rename(prefix + UNUSED, prefix + LIST);
        snapshots.syncDirectory();
        return true;
    }

    /** A log may end with many zeros, which need not be written. */
    private void copyTail(ShortenedLog log) throws IOException {
        byte[] piece = new byte[16 << 10];
        byte[] zeros = new byte[piece.length];
        try (DiskFile from = logs.openForRead(log.file());
                DiskFile to = logs.open(prefix + TAIL)) {
            long copied = 0;
            int count;
            while ((count = from.read(log.end() + copied, piece, 0, piece.length)) > 0) {
                if (!Arrays.equals(piece, 0, count, zeros, 0, count)) {
                    to.write(copied, piece, 0, count);
                }
                copied += count;
            }
            to.truncate(copied);
            to.sync();
        }
    }

    /**
     * @throws StorageException if a file is missing, or the list is damaged
     */
    Data open() throws IOException {
        Contents listed = contents();
        Contents contents = new Contents(listed.why(), listed.shortened(), unreleased(listed));
        if (contents.shortened().isPresent()) {
            require(logs, TAIL);
        }
        return new Data(contents.why(), new View(snapshots, contents), new View(logs, contents));
    }

    /**
     * The list stays as it is when older links go, because a new list would need room. The newest
     * snapshot must be there, and all logs of the oldest snapshot that is left.
     */
    private List<String> unreleased(Contents listed) throws IOException {
        Disk names = new View(snapshots, listed);
        List<String> present = new ArrayList<>();
        for (String name : listed.files()) {
            if (diskOf(name).exists(prefix + name)) {
                present.add(name);
            }
        }
        List<StorageNames.Named> states = StorageNames.snapshots(names);
        long oldest = -1;
        for (StorageNames.Named snapshot : states) {
            if (snapshot.equals(states.getFirst()) || present.contains(snapshot.name())) {
                require(snapshots, snapshot.name());
                oldest = snapshot.zxid();
            }
        }
        OverlappingLogs all = OverlappingLogs.in(names);
        for (StorageNames.Named log : all.files().subList(all.byName(oldest), all.files().size())) {
            require(logs, log.name());
        }
        return present;
    }

    private void require(Disk disk, String name) throws IOException {
        if (!disk.exists(prefix + name)) {
            throw new StorageException(disk.describe(prefix + name) + " is missing");
        }
    }

    /** The copy is durable, so the links may be deleted. */
    void release() throws IOException {
        snapshots.rename(prefix + LIST, prefix + UNUSED);
        snapshots.syncDirectory();
    }

    /** No copy can be made. The links become {@link DamagedData}; returns their new prefix. */
    String keepAsDamaged() throws IOException {
        String damaged = DamagedData.nextPrefix(snapshots, logs);
        for (Disk disk : List.of(logs, snapshots)) {
            for (String name : links(disk)) {
                disk.rename(name, damaged + name.substring(prefix.length()));
            }
        }
        syncDirectories();
        // Only the list says where the tail belongs.
        snapshots.rename(prefix + LIST, damaged + LIST);
        snapshots.syncDirectory();
        return damaged;
    }

    void deleteIfUnused() throws IOException {
        if (!snapshots.exists(prefix + UNUSED)) {
            return;
        }
        for (Disk disk : List.of(logs, snapshots)) {
            for (String name : links(disk)) {
                disk.delete(name);
            }
        }
        syncDirectories();
        snapshots.delete(prefix + UNUSED);
        snapshots.syncDirectory();
    }

    private List<String> links(Disk disk) throws IOException {
        return disk.list().stream()
                .filter(name -> name.startsWith(prefix))
                .filter(name -> !name.equals(prefix + LIST) && !name.equals(prefix + UNUSED))
                .toList();
    }

    private void syncDirectories() throws IOException {
        logs.syncDirectory();
        snapshots.syncDirectory();
    }

    private Disk diskOf(String name) {
        return StorageNames.looksLikeLog(name) ? logs : snapshots;
    }

    /** Shows the links under the names of their files. Only for reading. */
    private final class View extends DelegatingDisk {
        private final Contents contents;

        View(Disk disk, Contents contents) {
            super(disk);
            this.contents = contents;
        }

        @Override
        public List<String> list() {
            return contents.files().stream().sorted().toList();
        }

        @Override
        public boolean exists(String name) {
            return contents.files().contains(name);
        }

        @Override
        public long size(String name) throws IOException {
            try (DiskFile file = openForRead(name)) {
                return file.size();
            }
        }

        @Override
        public long modifiedMillis(String name) throws IOException {
            return super.modifiedMillis(prefix + name);
        }

        @Override
        public DiskFile openForRead(String name) throws IOException {
            DiskFile link = super.openForRead(prefix + name);
            Optional<ShortenedLog> log =
                    contents.shortened().filter(each -> each.file().equals(name));
            if (log.isEmpty()) {
                return link;
            }
            try {
                return new JoinedFile(link, log.get().end(), super.openForRead(prefix + TAIL));
            } catch (IOException e) {
                link.close();
                throw e;
            }
        }

        @Override
        public String describe(String name) {
            return super.describe(prefix + name);
        }
    }

    /** The bytes of {@code head} before {@code end}, and then those of {@code tail}. */
    private record JoinedFile(DiskFile head, long end, DiskFile tail) implements DiskFile {
        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            if (position >= end) {
                return tail.read(position - end, target, offset, length);
            }
            int count = head.read(position, target, offset, (int) Math.min(length, end - position));
            if (count < 0) {
                throw new StorageException("its log was shortened once more");
            }
            return count;
        }

        @Override
        public long size() throws IOException {
            return end + tail.size();
        }

        @Override
        public void write(long position, byte[] source, int offset, int length) {
            throw new UnsupportedOperationException("the links are only for reading");
        }

        @Override
        public void truncate(long size) {
            throw new UnsupportedOperationException("the links are only for reading");
        }

        @Override
        public void sync() {}

        @Override
        public void close() throws IOException {
            try (tail) {
                head.close();
            }
        }
    }
}
