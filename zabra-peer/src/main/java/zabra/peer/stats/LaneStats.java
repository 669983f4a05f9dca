package zabra.peer.stats;

import java.util.EnumMap;
import java.util.Map;
import zabra.protocol.OpCode;

/**
 * Counters of one lane. Only the lane's thread writes them, and any thread reads them. A value may
 * be slightly old.
 */
public final class LaneStats {
    private volatile long received;
    private volatile long sent;
    private volatile long bytesReceived;
    private volatile long localReads;
    private volatile boolean sizesResetWanted;

    /** Each array holds one counter. */
    private final Map<OpCode, long[]> operations = new EnumMap<>(OpCode.class);

    private final NamespaceStats namespaceReads = new NamespaceStats();
    private long eventBytes;
    private int outstanding;
    private int replyBytesLast = -1;
    private int replyBytesMin = Integer.MAX_VALUE;
    private int replyBytesMax = -1;

    // A volatile write for each request would be expensive, so the lane counts in plain fields and
    // publishes them once per batch.
    private long receivedNow;
    private long sentNow;
    private long bytesReceivedNow;
    private long localReadsNow;
    private long bytesSent;

    public LaneStats() {
        for (OpCode op : OpCode.values()) {
            operations.put(op, new long[1]);
        }
    }

    /** Counts a request; null is an unknown operation. */
    public void countOperation(OpCode op) {
        if (op != null) {
            operations.get(op)[0]++;
        }
    }

    public void countReceived(int bytes) {
        receivedNow++;
        bytesReceivedNow += bytes;
    }

    /**
     * @param replyBytes the size of a reply with a body; -1 for output that does not count for
     *     sizes
     */
    public void countSent(int replyBytes) {
        sentNow++;
        if (replyBytes >= 0) {
            countSize(replyBytes);
        }
    }

    private void countSize(int bytes) {
        if (sizesResetWanted) {
            sizesResetWanted = false;
            replyBytesMin = Integer.MAX_VALUE;
            replyBytesMax = -1;
        }
        replyBytesLast = bytes;
        replyBytesMin = Math.min(replyBytesMin, bytes);
        replyBytesMax = Math.max(replyBytesMax, bytes);
    }

    /** A read that the lane answered itself. Its reply is counted separately. */
    public void countLocalRead(int replyBytes) {
        localReadsNow++;
        countSize(replyBytes);
    }

    public void countEventBytes(int bytes) {
        eventBytes += bytes;
    }

    public void countBytesSent(int bytes) {
        bytesSent += bytes;
    }

    public void setOutstanding(int requests) {
        outstanding = requests;
    }

    public void publish() {
        received = receivedNow;
        sent = sentNow;
        bytesReceived = bytesReceivedNow;
        localReads = localReadsNow;
    }

    /** Requests received for this operation. */
    public long operations(OpCode op) {
        return operations.get(op)[0];
    }

    /** Bytes of replies and events. */
    public long bytesSent() {
        return bytesSent;
    }

    /** Bytes of watch events. */
    public long eventBytes() {
        return eventBytes;
    }

    /** Bytes of the answers to reads. */
    public NamespaceStats namespaceReads() {
        return namespaceReads;
    }

    /** Requests pending in the replica. */
    public int outstanding() {
        return outstanding;
    }

    /** Requests received. */
    public long received() {
        return received;
    }

    /** Replies and events sent. */
    public long sent() {
        return sent;
    }

    /** Bytes of received requests. */
    public long bytesReceived() {
        return bytesReceived;
    }

    /** Reads that the lane answered itself, in less than a millisecond. */
    public long localReads() {
        return localReads;
    }

    /** Resets the sizes of replies at the next one. Any thread. */
    public void resetReplySizes() {
        sizesResetWanted = true;
    }

    /** The last reply's size in bytes; -1 before the first. */
    public int replyBytesLast() {
        return sizesResetWanted ? -1 : replyBytesLast;
    }

    /** The smallest reply's size in bytes; -1 before the first. */
    public int replyBytesMin() {
        int least = replyBytesMin;
        return sizesResetWanted || least == Integer.MAX_VALUE ? -1 : least;
    }

    /** The largest reply's size in bytes; -1 before the first. */
    public int replyBytesMax() {
        return sizesResetWanted ? -1 : replyBytesMax;
    }
}
