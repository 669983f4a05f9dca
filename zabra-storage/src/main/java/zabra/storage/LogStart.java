package zabra.storage;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.zip.Adler32;

/**
 * The first transaction of a log file, which tells this file from any other.
 *
 * @param zxid also in the name of the file
 * @param checksum of the transaction, because a single server uses lost zxids again
 */
public record LogStart(long zxid, long checksum) {
    /** Is told when the first transaction of a log file is durable, before anybody else. */
    @FunctionalInterface
    public interface Listener {
        void begun(LogStart log) throws IOException;
    }

    static LogStart of(long zxid, byte[] txn, int offset, int length) {
        return new LogStart(zxid, LogFormat.adler(new Adler32(), txn, offset, length));
    }

    /**
     * Empty if there is no file with this zxid in its name, or if the file has no transaction.
     *
     * @throws StorageException if the beginning of the file is damaged
     */
    static Optional<LogStart> read(Disk logs, long zxid) throws IOException {
        if (!logs.exists(StorageNames.log(zxid))) {
            return Optional.empty();
        }
        try (TxnLogReader reader = new TxnLogReader(logs, StorageNames.log(zxid))) {
            if (!reader.isUsable()) {
                return Optional.empty();
            }
            if (reader.next()) {
                return Optional.of(of(zxid, reader.array(), reader.offset(), reader.length()));
            }
            LogHistory.refuseDamage(reader, reader.tail());
            return Optional.empty();
        } catch (NoSuchFileException purged) {
            return Optional.empty();
        }
    }

    /** That of the newest file whose first transaction is at most {@code last}, and can be read. */
    static Optional<LogStart> newest(Disk logs, long last) throws IOException {
        for (StorageNames.Named file : StorageNames.logs(logs).reversed()) {
            try {
                Optional<LogStart> found =
                        file.zxid() <= last ? read(logs, file.zxid()) : Optional.empty();
                if (found.isPresent()) {
                    return found;
                }
            } catch (StorageException damaged) {
                // An older file also shows that the directory is the right one.
            }
        }
        return Optional.empty();
    }

    String name() {
        return StorageNames.log(zxid);
    }
}
