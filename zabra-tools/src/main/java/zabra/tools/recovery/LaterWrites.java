package zabra.tools.recovery;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.LogRecords;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory.DataFile;
import zabra.tools.data.DataLocation;
import zabra.tools.history.Point;

/**
 * The intact transactions that a server has logged after some zxid, also behind damage. There may
 * be more, because damage can hide the rest of a file.
 */
record LaterWrites(long count, Point last) {
    /** Empty if there are none. */
    static Optional<LaterWrites> in(DataLocation location, long after) throws IOException {
        List<DataFile> logs = location.history().logs();
        long count = 0;
        Point last = null;
        for (int i = 0; i < logs.size(); i++) {
            if (i + 1 < logs.size() && logs.get(i + 1).zxid() <= after) {
                continue;
            }
            Path file = location.dirs().logFiles().resolve(logs.get(i).name());
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file));
                    LogRecords records = new LogRecords(in, file.toString(), Files.size(file))) {
                while (records.next()) {
                    LoggedTxn txn = records.isIntact() ? decode(records.payload()) : null;
                    if (txn != null && txn.zxid() > after) {
                        count++;
                        last = new Point(txn.zxid(), OptionalLong.of(txn.timeMillis()));
                    }
                }
            } catch (IOException | StorageException | MarshallingException e) {
                // The next file may be intact.
            }
        }
        return last == null ? Optional.empty() : Optional.of(new LaterWrites(count, last));
    }

    private static LoggedTxn decode(byte[] payload) {
        return LoggedTxn.read(new JuteReader().wrap(payload, 0, payload.length));
    }
}
