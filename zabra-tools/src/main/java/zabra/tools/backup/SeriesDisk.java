package zabra.tools.backup;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import zabra.protocol.Zxid;
import zabra.storage.Disk;
import zabra.storage.DiskFile;
import zabra.storage.StorageException;

/** Shows a series as a read-only directory of snapshots and logs. */
final class SeriesDisk implements Disk {
    private interface Opener {
        DiskFile open() throws IOException;
    }

    private interface Download {
        byte[] piece(int index) throws IOException;
    }

    private final PieceStore store;
    private final Series series;
    private final SeriesLog pieces;
    private final Map<String, Opener> files = new TreeMap<>();

    SeriesDisk(PieceStore store, Series series, List<Piece> log) {
        this.store = store;
        this.series = series;
        pieces = new SeriesLog(store, series);
        for (Piece last : series.snapshots()) {
            files.put(last.file(), () -> snapshot(last));
        }
        long reached =
                Stream.concat(
                                series.snapshots().stream().map(Piece::zxid),
                                log.stream().map(Piece::from))
                        .min(Long::compare)
                        .orElse(0L);
        for (Piece piece : log.stream().sorted(Piece.LONGEST_FIRST).toList()) {
            if (piece.from() > reached) {
                String text =
                        describe("")
                                + ": the log after "
                                + Zxid.toString(reached)
                                + " is missing, up to "
                                + Zxid.toString(piece.from());
                files.put(
                        logAfter(reached),
                        () -> {
                            throw new StorageException(text);
                        });
            }
            long after = Math.max(reached, piece.from());
            if (piece.to() > after) {
                files.put(logAfter(after), () -> log(piece, after));
            }
            reached = Math.max(reached, piece.to());
        }
    }

    private DiskFile snapshot(Piece last) throws IOException {
        // To find other parts, a directory store must read all names of the series.
        if (last.from() == 0 && store.objects().exists(last.key())) {
            return new Content(last.to(), Piece.BYTES, _ -> store.read(last));
        }
        List<Piece> parts = new ArrayList<>();
        series.scan(
                store,
                last.file() + "_",
                piece -> {
                    if (piece.timeMillis() == last.timeMillis()
                            && (parts.isEmpty() || parts.getLast().from() < piece.from())) {
                        parts.add(piece);
                    }
                });
        if (parts.size() != Math.ceilDiv(last.to(), Piece.BYTES)) {
            throw new StorageException(describe(last.file()) + " has just been deleted");
        }
        return new Content(last.to(), Piece.BYTES, index -> store.read(parts.get(index)));
    }

    private static String logAfter(long zxid) {
        return "log." + Long.toHexString(zxid + 1);
    }

    private DiskFile log(Piece piece, long after) throws IOException {
        byte[] bytes = pieces.file(piece, after);
        return new Content(bytes.length, bytes.length, _ -> bytes);
    }

    @Override
    public List<String> list() {
        return List.copyOf(files.keySet());
    }

    @Override
    public boolean exists(String name) {
        return files.containsKey(name);
    }

    @Override
    public long size(String name) throws IOException {
        try (DiskFile file = openForRead(name)) {
            return file.size();
        }
    }

    @Override
    public long modifiedMillis(String name) {
        return series.lastTimeMillis();
    }

    @Override
    public DiskFile openForRead(String name) throws IOException {
        if (!exists(name)) {
            throw new NoSuchFileException(describe(name));
        }
        return files.get(name).open();
    }

    @Override
    public DiskFile open(String name) throws IOException {
        throw readOnly();
    }

    @Override
    public void rename(String from, String to) throws IOException {
        throw readOnly();
    }

    @Override
    public void delete(String name) throws IOException {
        throw readOnly();
    }

    @Override
    public void syncDirectory() {}

    @Override
    public long freeBytes() {
        return 0;
    }

    @Override
    public String describe(String name) {
        return (store.describe(series.name()) + " " + name).strip();
    }

    private static IOException readOnly() {
        return new IOException("a backup is read-only");
    }

    /** Keeps one piece in memory. */
    private static final class Content implements DiskFile {
        private final long size;
        private final int pieceBytes;
        private final Download download;
        private int loaded = -1;
        private byte[] bytes;

        Content(long size, int pieceBytes, Download download) {
            this.size = size;
            this.pieceBytes = pieceBytes;
            this.download = download;
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            if (position >= size) {
                return -1;
            }
            int index = (int) (position / pieceBytes);
            if (index != loaded) {
                bytes = download.piece(index);
                loaded = index;
            }
            int from = (int) (position % pieceBytes);
            int count = Math.min(length, bytes.length - from);
            System.arraycopy(bytes, from, target, offset, count);
            return count;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public void write(long position, byte[] source, int offset, int length) throws IOException {
            throw readOnly();
        }

        @Override
        public void truncate(long newSize) throws IOException {
            throw readOnly();
        }

        @Override
        public void sync() {}

        @Override
        public void close() {}
    }
}
