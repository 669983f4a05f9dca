package zabra.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Changes the end of a log after a crash, or for a truncation. No server may write that log. */
final class LogRepairs {
    private static final int REMAINS_SEARCHED = 2 << 20;

    private LogRepairs() {}

    /** Completes a record that only lacks its end byte. */
    static void writeEndByte(Disk disk, String name, long position) throws IOException {
        try (DiskFile file = disk.open(name)) {
            file.write(position, new byte[] {LogFormat.END_OF_RECORD}, 0, 1);
            file.sync();
        }
    }

    /**
     * Removes what interrupted writes left, so that no later reader can stumble over it, and makes
     * the rest durable: a process may have ended between a write and its sync, and what only the
     * operating system holds is not to be built on.
     *
     * @param ended the files in which the history has ended
     * @param headerless the newest file, if it has no header
     * @param removed gets a line for each cut, and for a deleted file
     */
    static void removeRemains(
            Disk disk,
            List<TxnLogReader> ended,
            Optional<String> headerless,
            Consumer<String> removed)
            throws IOException {
        for (TxnLogReader end : ended) {
            boolean closed = end.size() == end.end() + LogFormat.MARK_LENGTH;
            LogTail tail = end.tail();
            boolean torn = tail.kind() == LogTail.Kind.TORN;
            if (torn || hasBytesAfterMark(end)) {
                removed.accept(
                        end.describe()
                                + ": offset "
                                + end.end()
                                + ": "
                                + (torn
                                        ? tail.reason()
                                        : "the beginning of the last batch was not written")
                                + ". A server cuts the log off here. A crash leaves such an end,"
                                + " before the write is acknowledged. If there was no crash, check"
                                + " the disk");
            }
            if (torn || (end.isMarked() && !closed)) {
                cut(disk, end.name(), end.end(), end.isMarked());
            } else {
                try (DiskFile file = openToSync(disk, end.name())) {
                    file.sync();
                }
            }
        }
        if (headerless.isPresent()) {
            removed.accept(
                    disk.describe(headerless.get())
                            + ": offset 0: the file has no header. A server deletes it. A crash"
                            + " leaves such a file, before its first transaction. If there was no"
                            + " crash, check the disk");
            disk.delete(headerless.get());
        }
        disk.syncDirectory();
    }

    /** A sync needs no right to write, and ZooKeeper needs none for its old logs. */
    private static DiskFile openToSync(Disk disk, String name) throws IOException {
        try {
            return disk.open(name);
        } catch (AccessDeniedException e) {
            return disk.openForRead(name);
        }
    }

    /** It does not read all the zeros of a preallocated file. */
    private static boolean hasBytesAfterMark(TxnLogReader end) throws IOException {
        long from = end.end() + LogFormat.MARK_LENGTH;
        return LogTail.lastNonZero(end, from, Math.min(end.size(), from + REMAINS_SEARCHED)) > from;
    }

    /** Makes {@code end} the end of a log file's data, durably. */
    static void cut(Disk disk, String name, long end, boolean marked) throws IOException {
        try (DiskFile file = disk.open(name)) {
            file.truncate(end);
            file.sync();
            if (marked) {
                // Not before the cut is durable: half a mark over half a record looks like damage.
                TxnLog.closeCleanly(file, end);
                file.sync();
            }
        }
    }
}
