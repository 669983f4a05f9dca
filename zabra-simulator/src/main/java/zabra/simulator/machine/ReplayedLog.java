package zabra.simulator.machine;

import java.util.NavigableMap;
import java.util.TreeMap;
import zabra.protocol.JuteWriter;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.Recovery;

/** Notes the transactions that a recovery replays. */
final class ReplayedLog implements Recovery.Target {

    private final Recovery.Target state;
    private final NavigableMap<Long, byte[]> log = new TreeMap<>();

    ReplayedLog(Recovery.Target state) {
        this.state = state;
    }

    /** The transactions that were replayed, as logged. */
    NavigableMap<Long, byte[]> log() {
        return log;
    }

    @Override
    public StateVisitor snapshot(long zxid) {
        log.clear();
        return state.snapshot(zxid);
    }

    @Override
    public void snapshotDigest(long zxid, int version, long digest) {
        state.snapshotDigest(zxid, version, digest);
    }

    @Override
    public void txn(LoggedTxn txn) {
        JuteWriter out = new JuteWriter();
        txn.write(out);
        log.put(txn.zxid(), out.toByteArray());
        state.txn(txn);
    }
}
