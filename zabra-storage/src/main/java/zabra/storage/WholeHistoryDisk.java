package zabra.storage;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import zabra.storage.WholeHistory.Shown;

/**
 * Shows the snapshots or the logs of the {@link WholeHistory} under their plain names. The result
 * looks like a directory of ZooKeeper, whose log has a gap before each received state. Only for
 * reading. Thread-safe.
 */
final class WholeHistoryDisk extends DelegatingDisk {
    private final Disk snapshots;
    private final Disk logs;
    private final boolean showsLogs;

    /** The length that readers see of each log that goes on after the end of its series. */
    private final Map<Shown, Long> ends = new ConcurrentHashMap<>();

    /** The files at the last listing. */
    private volatile WholeHistory listed;

    private WholeHistoryDisk(Disk snapshots, Disk logs, boolean showsLogs, WholeHistory listed) {
        super(showsLogs ? logs : snapshots);
        this.snapshots = snapshots;
        this.logs = logs;
        this.showsLogs = showsLogs;
        this.listed = listed;
    }

    static StoredHistory of(Disk snapshots, Disk logs) throws IOException {
        WholeHistory now = new WholeHistory(snapshots, logs);
        return new StoredHistory(
                new WholeHistoryDisk(snapshots, logs, false, now),
                new WholeHistoryDisk(snapshots, logs, true, now));
    }

    WholeHistory listed() {
        return listed;
    }

    /** The directories without their series. */
    StoredHistory present() {
        return new StoredHistory(snapshots, logs);
    }

    @Override
    public List<String> list() throws IOException {
        List<String> present = super.list();
        listed = new WholeHistory(snapshots, logs);
        return Stream.concat(present.stream(), listed.shownNames(showsLogs))
                .distinct()
                .sorted()
                .toList();
    }

    private String stored(String name) {
        return listed.shown(name).map(shown -> shown.file().stored()).orElse(name);
    }

    @Override
    public boolean exists(String name) throws IOException {
        return super.exists(stored(name));
    }

    @Override
    public long size(String name) throws IOException {
        return super.size(stored(name));
    }

    @Override
    public long modifiedMillis(String name) throws IOException {
        return super.modifiedMillis(stored(name));
    }

    @Override
    public String describe(String name) {
        return super.describe(stored(name));
    }

    @Override
    public DiskFile openForRead(String name) throws IOException {
        Optional<Shown> cut = listed.shown(name).filter(log -> log.last() < Long.MAX_VALUE);
        if (cut.isEmpty()) {
            return super.openForRead(stored(name));
        }
        Shown log = cut.get();
        if (!ends.containsKey(log)) {
            ends.put(log, findEnd(log));
        }
        return new Beginning(super.openForRead(log.file().stored()), ends.get(log));
    }

    private long findEnd(Shown log) throws IOException {
        long end = LogFormat.HEADER_LENGTH;
        try (TxnLogReader reader = new TxnLogReader(logs, log.file().stored())) {
            while (reader.next() && reader.zxid() <= log.last()) {
                end = reader.end();
            }
        }
        return end;
    }

    /** The first bytes of a file. */
    private record Beginning(DiskFile file, long size) implements DiskFile {
        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            return position >= size
                    ? -1
                    : file.read(position, target, offset, (int) Math.min(length, size - position));
        }

        @Override
        public void write(long position, byte[] source, int offset, int length) {
            throw new UnsupportedOperationException("an older series is only for reading");
        }

        @Override
        public void truncate(long length) {
            throw new UnsupportedOperationException("an older series is only for reading");
        }

        @Override
        public void sync() {}

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
