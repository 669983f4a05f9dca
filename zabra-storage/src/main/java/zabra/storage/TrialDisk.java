package zabra.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A directory that is read but never changed: what is written, cut, renamed or deleted here is only
 * remembered, in memory. So a recovery can be tried, with all its repairs, on files that stay as
 * they are. One thread.
 */
public final class TrialDisk extends DelegatingDisk implements Closeable {
    private final Disk disk;
    private final long begun = System.currentTimeMillis();

    /** Files that were changed, by their names now. */
    private final Map<String, TrialFile> changed = new TreeMap<>();

    /** Files of the real directory that are no longer there, or are something else now. */
    private final Set<String> gone = new HashSet<>();

    private final List<DiskFile> opened = new ArrayList<>();

    /** The real files at the time of {@link #freeze}; null before it. */
    private List<String> frozen;

    public TrialDisk(Disk disk) {
        super(disk);
        this.disk = disk;
    }

    @Override
    public List<String> list() throws IOException {
        Set<String> names = new TreeSet<>(frozen == null ? disk.list() : frozen);
        names.removeAll(gone);
        names.addAll(changed.keySet());
        return List.copyOf(names);
    }

    @Override
    public boolean exists(String name) throws IOException {
        return changed.containsKey(name) || (!gone.contains(name) && isReal(name));
    }

    private boolean isReal(String name) throws IOException {
        return frozen == null ? disk.exists(name) : frozen.contains(name);
    }

    @Override
    public long size(String name) throws IOException {
        TrialFile file = changed.get(name);
        return file == null ? disk.size(stillThere(name)) : file.size();
    }

    /** What was changed here is as old as this disk. */
    @Override
    public long modifiedMillis(String name) throws IOException {
        return changed.containsKey(name) ? begun : disk.modifiedMillis(stillThere(name));
    }

    @Override
    public DiskFile open(String name) throws IOException {
        TrialFile file = changed.get(name);
        if (file == null) {
            file = exists(name) ? copy(name) : new TrialFile(null, 0);
            changed.put(name, file);
        }
        return file;
    }

    @Override
    public DiskFile openForRead(String name) throws IOException {
        TrialFile file = changed.get(name);
        return file == null ? disk.openForRead(stillThere(name)) : file;
    }

    @Override
    public void rename(String from, String to) throws IOException {
        TrialFile file = changed.remove(from);
        changed.put(to, file == null ? copy(from) : file);
        gone.add(from);
    }

    @Override
    public boolean link(String existing, String name) {
        return false;
    }

    @Override
    public boolean makeHole(String name, long from, long to) {
        return false;
    }

    @Override
    public void delete(String name) throws IOException {
        if (!exists(name)) {
            throw new NoSuchFileException(describe(name));
        }
        changed.remove(name);
        gone.add(name);
    }

    @Override
    public void syncDirectory() {}

    /**
     * Hides what a running server writes from now on: new files, and new records in the newest log.
     * A recovery would take them for damage or for a gap. Real damage stays visible. If the server
     * deletes a file, reading it throws {@link NoSuchFileException}.
     *
     * <p>Freeze the snapshots before the logs, so that the logs reach the newest snapshot.
     */
    public void freeze() throws IOException {
        if (frozen != null) {
            return;
        }
        frozen = disk.list();
        List<StorageNames.Named> logs = StorageNames.logs(this);
        if (logs.isEmpty()) {
            return;
        }
        String newest = logs.getLast().name();
        try (TxnLogReader reader = new TxnLogReader(disk, newest)) {
            while (reader.next()) {
                // Only the end matters.
            }
            LogTail tail = reader.liveTail();
            if (tail.kind() != LogTail.Kind.DAMAGED) {
                open(newest).truncate(tail.end());
            }
        } catch (StorageException damaged) {
            // The recovery meets the same damage, and decides what follows.
        }
    }

    /** The name, where the real file still counts. */
    private String stillThere(String name) throws NoSuchFileException {
        if (gone.contains(name)) {
            throw new NoSuchFileException(describe(name));
        }
        return name;
    }

    private TrialFile copy(String name) throws IOException {
        DiskFile real = disk.openForRead(stillThere(name));
        opened.add(real);
        return new TrialFile(real, real.size());
    }

    /** Closes the real files. */
    @Override
    public void close() throws IOException {
        for (DiskFile file : opened) {
            file.close();
        }
        opened.clear();
    }

    /** The bytes of a real file, and over them what was written. */
    private static final class TrialFile implements DiskFile {
        private record Piece(long position, byte[] bytes) {}

        private final DiskFile real;
        private final List<Piece> written = new ArrayList<>();

        /** How much of the real file counts. */
        private long realSize;

        private long size;

        TrialFile(DiskFile real, long size) {
            this.real = real;
            this.realSize = size;
            this.size = size;
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            if (position >= size) {
                return -1;
            }
            int count = (int) Math.min(length, size - position);
            int done = 0;
            while (done < count && position + done < realSize) {
                int most = (int) Math.min(count - done, realSize - position - done);
                int more = real.read(position + done, target, offset + done, most);
                if (more < 0) {
                    break;
                }
                done += more;
            }
            Arrays.fill(target, offset + done, offset + count, (byte) 0);
            for (Piece piece : written) {
                long from = Math.max(position, piece.position());
                long to = Math.min(position + count, piece.position() + piece.bytes().length);
                if (from < to) {
                    System.arraycopy(
                            piece.bytes(),
                            (int) (from - piece.position()),
                            target,
                            (int) (offset + from - position),
                            (int) (to - from));
                }
            }
            return count;
        }

        @Override
        public void write(long position, byte[] source, int offset, int length) {
            byte[] bytes = new byte[length];
            System.arraycopy(source, offset, bytes, 0, length);
            written.add(new Piece(position, bytes));
            size = Math.max(size, position + length);
        }

        @Override
        public void truncate(long newSize) {
            size = newSize;
            realSize = Math.min(realSize, newSize);
            List<Piece> kept = new ArrayList<>();
            for (Piece piece : written) {
                int length = Math.clamp(newSize - piece.position(), 0, piece.bytes().length);
                kept.add(new Piece(piece.position(), Arrays.copyOf(piece.bytes(), length)));
            }
            written.clear();
            written.addAll(kept);
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public void sync() {}

        /** The real file stays open until the disk is closed. */
        @Override
        public void close() {}
    }
}
