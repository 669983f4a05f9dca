package zabra.peer.stats;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.tree.DataTree;
import zabra.tree.prepare.WriteRequest;
import zabra.tree.watch.EventType;

/**
 * Counters and latencies of the replica. The replica thread writes them, and any thread reads them.
 * Times are in microseconds.
 */
public final class ReplicaStats {
    private final Map<OpCode, Distribution> answered = new EnumMap<>(OpCode.class);
    private final Distribution reads = new Distribution();
    private final Distribution writes = new Distribution();
    private final Distribution queued = new Distribution();
    private final Distribution turns = new Distribution();
    private final Distribution commits = new Distribution();
    private final Distribution propagation = new Distribution();
    private final Map<EventType, Distribution> fired = new EnumMap<>(EventType.class);
    private final NamespaceStats namespaceReads = new NamespaceStats();
    private final NamespaceStats namespaceWrites = new NamespaceStats();
    private final NamespaceStats exceededQuotas = new NamespaceStats();
    private long applied;
    private long throttled;
    private long statesSent;
    private long historiesSent;
    private long revalidated;
    private long lastTxnMillis;

    public ReplicaStats() {
        for (OpCode op : OpCode.values()) {
            answered.put(op, new Distribution());
        }
        for (EventType type : EventType.values()) {
            fired.put(type, new Distribution());
        }
    }

    public void taken(int requests) {
        turns.add(requests);
    }

    public void waited(long micros) {
        queued.add(micros);
    }

    public void answered(OpCode op, boolean write, long micros) {
        answered.get(op).add(micros);
        (write ? writes : reads).add(micros);
    }

    /**
     * @param sinceAppended since it was handed to the log
     * @param sinceMade since the leader made it, by the clocks of both servers
     */
    public void applied(long sinceAppended, long sinceMade) {
        applied++;
        commits.add(sinceAppended);
        propagation.add(sinceMade);
    }

    /** The leader made the last applied transaction at this wall-clock time. */
    public void lastTxnAt(long millis) {
        lastTxnMillis = millis;
    }

    /** 0 if no transaction was applied since the start. */
    public long lastTxnMillis() {
        return lastTxnMillis;
    }

    public void throttled() {
        throttled++;
    }

    public void sentState() {
        statesSent++;
    }

    public void sentHistory() {
        historiesSent++;
    }

    public void revalidated() {
        revalidated++;
    }

    public void fired(EventType type, int watches) {
        fired.get(type).add(watches);
    }

    public void wrote(WriteRequest request, DataTree tree) {
        count(namespaceWrites, request, tree);
    }

    public void exceededQuota(WriteRequest request, DataTree tree) {
        count(exceededQuotas, request, tree);
    }

    private static void count(NamespaceStats stats, WriteRequest request, DataTree tree) {
        Slice record = request.body().bytes();
        stats.add(request.op(), record.array(), record.offset(), record.length(), tree);
    }

    /** How many watches each event fired. */
    public Map<EventType, Distribution> fired() {
        return fired;
    }

    /** Bytes of the answers to reads that waited for their session's writes. */
    public NamespaceStats namespaceReads() {
        return namespaceReads;
    }

    /** Bytes of the writes that clients of this server asked for. */
    public NamespaceStats namespaceWrites() {
        return namespaceWrites;
    }

    /** Bytes of the writes that this server refused as a leader, because a quota is full. */
    public NamespaceStats exceededQuotas() {
        return exceededQuotas;
    }

    /** The latency of requests that the replica answered, by operation. */
    public Map<OpCode, Distribution> answered() {
        return answered;
    }

    /** The latency of all reads that waited for their session's writes. */
    public Distribution reads() {
        return reads;
    }

    /** The latency of all writes. */
    public Distribution writes() {
        return writes;
    }

    /** How long requests waited for the replica. */
    public Distribution queued() {
        return queued;
    }

    /** How many messages were taken in one turn. */
    public Distribution turns() {
        return turns;
    }

    /** From the log's queue to the tree: the sync, and in an ensemble the quorum's acks. */
    public Distribution commits() {
        return commits;
    }

    /** From the leader's decision to this server's tree. */
    public Distribution propagation() {
        return propagation;
    }

    /** Transactions applied since the start. */
    public long appliedCount() {
        return applied;
    }

    /** Requests refused because they had waited too long, since the start. */
    public long throttledCount() {
        return throttled;
    }

    /** Snapshots sent to learners that missed too much, since the start. */
    public long statesSentCount() {
        return statesSent;
    }

    /** Learners that got the transactions that they had missed, since the start. */
    public long historiesSentCount() {
        return historiesSent;
    }

    /** Sessions that moved to another server, as the leader sees it, since the start. */
    public long revalidatedCount() {
        return revalidated;
    }

    /** Resets all distributions. Any thread. */
    public void requestReset() {
        List<Distribution> all = new ArrayList<>(answered.values());
        all.addAll(List.of(reads, writes, queued, turns, commits, propagation));
        all.addAll(fired.values());
        all.forEach(Distribution::requestReset);
        namespaceReads.requestReset();
        namespaceWrites.requestReset();
        exceededQuotas.requestReset();
    }
}
