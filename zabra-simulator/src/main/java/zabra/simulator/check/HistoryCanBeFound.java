package zabra.simulator.check;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.storage.TxnLogReader;
import zabra.tree.Writes;

/**
 * At the end of a run, the logs that an undo reads have each committed write on some server, and no
 * server shows a transaction that the ensemble has dropped. Only a purge, a lack of room, and a
 * lost or damaged disk excuse a missing write.
 */
public final class HistoryCanBeFound {
    public static final String FOUND = "each acknowledged write is in some server's log";
    public static final String NOT_DROPPED = "a dropped write is no history";

    private final History history;
    private final RuleCounts counts;
    private long excusedUpTo;

    HistoryCanBeFound(History history, RuleCounts counts) {
        this.history = history;
        this.counts = counts;
    }

    /** A server has lost its log up to this zxid, for a reason that the manual names. */
    void excuseUpTo(long zxid) {
        excusedUpTo = Math.max(excusedUpTo, zxid);
    }

    void check(Map<String, StoredHistory> servers) throws IOException {
        Set<Long> found = new HashSet<>();
        for (Map.Entry<String, StoredHistory> server : servers.entrySet()) {
            StoredHistory files = server.getValue().withOlderSeries();
            for (StoredHistory.DataFile log : files.logs()) {
                read(server.getKey(), files, log.name(), found);
            }
        }
        if (counts.checkUnless(excusedUpTo >= history.last(), FOUND)) {
            for (long zxid : history.after(excusedUpTo).keySet()) {
                LoggedTxn txn = history.txn(zxid);
                if (!found.contains(zxid) && Writes.isWrite(txn, txn.digest())) {
                    throw new Violation(FOUND, "no server shows " + Zxid.toString(zxid));
                }
            }
        }
    }

    private void read(String server, StoredHistory files, String log, Set<Long> found)
            throws IOException {
        counts.checked(NOT_DROPPED);
        try (TxnLogReader reader = new TxnLogReader(files.logDisk(), log)) {
            while (reader.next() && reader.zxid() <= history.last()) {
                byte[] txn =
                        Arrays.copyOfRange(
                                reader.array(), reader.offset(), reader.offset() + reader.length());
                if (!Arrays.equals(txn, history.bytes(reader.zxid()))) {
                    throw new Violation(
                            NOT_DROPPED,
                            "%s shows %s in %s"
                                    .formatted(
                                            server,
                                            Zxid.toString(reader.zxid()),
                                            files.logDisk().describe(log)));
                }
                found.add(reader.zxid());
            }
        } catch (StorageException damaged) {
            // The fault that has damaged the file has excused its writes.
        }
    }
}
