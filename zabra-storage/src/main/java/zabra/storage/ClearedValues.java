package zabra.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.zip.Adler32;
import zabra.protocol.JuteReader;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * Frees room inside logs that have filled their volume, so that a snapshot fits. It turns values
 * that later transactions have overwritten into holes. A replay still ends with the same tree.
 *
 * <p>A record gets a flag in its checksum before it gets a hole. So all other readers take such a
 * record for damage, and only a start reads it, through {@link #mend}. The first record of the
 * newest log gets the flag before any other, and tells the next start about the holes. A full
 * volume may refuse even an empty file for that purpose.
 */
public final class ClearedValues {

    /** The first byte of a checksum is otherwise 0. One byte is written whole or not at all. */
    private static final byte FLAG = -1;

    private static final int BLOCK_BYTES = 4096;

    /** The blocks of one value, and the record that has the value. */
    private record Hole(String log, long record, long from, long to) {}

    private ClearedValues() {}

    /** Whether the logs may have holes. */
    public static boolean exist(Disk logs) throws IOException {
        Optional<String> newest = newestWithRecord(logs);
        return newest.isPresent() && firstPrefix(logs, newest.get()).get(0) == FLAG;
    }

    private static Optional<String> newestWithRecord(Disk logs) throws IOException {
        for (StorageNames.Named log : StorageNames.logs(logs).reversed()) {
            if (firstPrefix(logs, log.name()).getInt(Long.BYTES) > 0) {
                return Optional.of(log.name());
            }
        }
        return Optional.empty();
    }

    /** The checksum and the length of the first record; zeros if there is none. */
    private static ByteBuffer firstPrefix(Disk logs, String name) throws IOException {
        byte[] prefix = new byte[LogFormat.PREFIX_LENGTH];
        try (DiskFile file = logs.openForRead(name)) {
            file.read(LogFormat.HEADER_LENGTH, prefix, 0, prefix.length);
        }
        return ByteBuffer.wrap(prefix);
    }

    /** Makes the records with holes readable. Their values have zeros in place of the holes. */
    public static void mend(TrialDisk logs) throws IOException {
        byte[] prefix = new byte[LogFormat.PREFIX_LENGTH];
        for (StorageNames.Named log : StorageNames.logs(logs)) {
            DiskFile file = logs.open(log.name());
            long at = LogFormat.HEADER_LENGTH;
            while (file.read(at, prefix, 0, prefix.length) == prefix.length) {
                int length = ByteBuffer.wrap(prefix).getInt(Long.BYTES);
                if (length <= 0 || at + length > file.size()) {
                    break;
                }
                if (prefix[0] == FLAG) {
                    byte[] payload = new byte[length];
                    file.read(at + prefix.length, payload, 0, length);
                    LogFormat.putLong(
                            prefix, 0, LogFormat.adler(new Adler32(), payload, 0, length));
                    file.write(at, prefix, 0, Long.BYTES);
                }
                at += LogFormat.FRAME_LENGTH + length;
            }
        }
    }

    /**
     * Frees so many bytes, or changes nothing. The caller must then install a state.
     *
     * @param isOverwritten whether the tree no longer has the value that this zxid gave this path
     * @return false if the logs have too few such values, or if the file system makes no holes
     */
    public static boolean clear(Disk logs, long bytes, BiPredicate<String, Long> isOverwritten)
            throws IOException {
        // After a crash, the same values come first again. Their holes may be there already.
        List<Hole> holes = find(logs, bytes, isOverwritten);
        if (bytesOf(holes) < bytes) {
            return false;
        }
        Map<String, List<Hole>> byLog =
                holes.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Hole::log, TreeMap::new, Collectors.toList()));
        for (String log : byLog.keySet()) {
            // A hole behind the end changes nothing.
            long end = logs.size(log);
            if (!logs.makeHole(log, end, end + BLOCK_BYTES)) {
                return false;
            }
        }
        try (DiskFile newest = logs.open(newestWithRecord(logs).orElseThrow())) {
            newest.write(LogFormat.HEADER_LENGTH, new byte[] {FLAG}, 0, 1);
            newest.sync();
        }
        for (List<Hole> ofLog : byLog.values()) {
            make(logs, ofLog);
        }
        return true;
    }

    /** Whether the logs have enough values for {@link #clear}. It does not try a hole. */
    public static boolean wouldFree(Disk logs, long bytes, BiPredicate<String, Long> isOverwritten)
            throws IOException {
        return bytesOf(find(logs, bytes, isOverwritten)) >= bytes;
    }

    private static long bytesOf(List<Hole> holes) {
        return holes.stream().mapToLong(hole -> hole.to - hole.from).sum();
    }

    private static void make(Disk logs, List<Hole> holes) throws IOException {
        try (DiskFile file = logs.open(holes.getFirst().log)) {
            for (Hole hole : holes) {
                file.write(hole.record, new byte[] {FLAG}, 0, 1);
            }
            file.sync();
            for (Hole hole : holes) {
                logs.makeHole(hole.log, hole.from, hole.to);
            }
            file.sync();
        }
    }

    private static List<Hole> find(Disk logs, long bytes, BiPredicate<String, Long> isOverwritten)
            throws IOException {
        List<Hole> holes = new ArrayList<>();
        long found = 0;
        try (TrialDisk mended = new TrialDisk(logs)) {
            if (exist(logs)) {
                mend(mended);
            }
            for (StorageNames.Named log : StorageNames.logs(logs).reversed()) {
                try (TxnLogReader reader = new TxnLogReader(mended, log.name())) {
                    while (found < bytes && reader.isUsable() && reader.next()) {
                        for (Hole hole : inRecord(log.name(), reader, isOverwritten)) {
                            holes.add(hole);
                            found += hole.to - hole.from;
                        }
                    }
                }
            }
        }
        return holes;
    }

    // The offset of a value gives its place in the file only if the value was not copied.
    @SuppressWarnings("ReferenceEquality")
    private static List<Hole> inRecord(
            String log, TxnLogReader reader, BiPredicate<String, Long> isOverwritten) {
        List<Hole> holes = new ArrayList<>();
        // The first record of a log stays, because a start knows the log by that record.
        if (reader.length() < BLOCK_BYTES || reader.recordPosition() == LogFormat.HEADER_LENGTH) {
            return holes;
        }
        Txn txn =
                LoggedTxn.read(
                                new JuteReader()
                                        .wrap(reader.array(), reader.offset(), reader.length()))
                        .txn();
        long payload = reader.recordPosition() + LogFormat.PREFIX_LENGTH;
        for (Txn part : txn instanceof Txn.Multi(List<Txn> parts) ? parts : List.of(txn)) {
            if (part instanceof Txn.WithData write
                    && write.data() instanceof Slice(byte[] array, int offset, int length)
                    && array == reader.array()
                    && isOverwritten.test(write.path(), reader.zxid())) {
                long begin = payload + offset - reader.offset();
                long from = Math.ceilDiv(begin, BLOCK_BYTES) * BLOCK_BYTES;
                long to = (begin + length) / BLOCK_BYTES * BLOCK_BYTES;
                if (from < to) {
                    holes.add(new Hole(log, reader.recordPosition(), from, to));
                }
            }
        }
        return holes;
    }
}
