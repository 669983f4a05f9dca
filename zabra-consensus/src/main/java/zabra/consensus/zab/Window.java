package zabra.consensus.zab;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage.Checksum;
import zabra.protocol.quorum.QuorumMessage.Proposal;

/**
 * The most recent transactions of this server, in memory. Learners are synchronized from them
 * without reading the disk, and observers get them when they are committed.
 *
 * <p>There is no gap between the entries. {@link #floor} is the transaction before the first entry,
 * and the last entry is the end of the history. It is a ring, because it is searched by zxid.
 */
final class Window {
    private static final int INITIAL_CAPACITY = 64;

    private final int txnsKept;
    private final long bytesKept;
    private final long heapBytesMax;
    private Proposal[] ring = new Proposal[INITIAL_CAPACITY];
    private int first;
    private int size;
    private long bytes;
    private long heapBytes;
    private long floor;

    /** The last transaction before the newest epoch, if it was an entry; otherwise -1. */
    private long previousEnd = -1;

    private Optional<Checksum> previousEndChecksum = Optional.empty();

    /**
     * @param floor the last transaction of the history so far
     * @param txnsKept the least number of transactions to keep
     * @param bytesKept more are kept up to this many bytes
     * @param heapBytesMax fewer are kept if they would take more of the heap
     */
    Window(long floor, int txnsKept, long bytesKept, long heapBytesMax) {
        this.floor = floor;
        this.txnsKept = txnsKept;
        this.bytesKept = bytesKept;
        this.heapBytesMax = heapBytesMax;
    }

    /** The transaction before the first entry. */
    long floor() {
        return floor;
    }

    /** The last transaction of the history. */
    long last() {
        return size == 0 ? floor : get(size - 1).zxid();
    }

    /** The last transaction before the newest epoch, if the log has it; otherwise -1. */
    long previousEnd() {
        return previousEnd;
    }

    int size() {
        return size;
    }

    /** The entry with this index; the oldest has 0. */
    Proposal get(int index) {
        return ring[(first + index) & (ring.length - 1)];
    }

    /**
     * Adds the next one.
     *
     * @throws IllegalStateException if there would be a gap
     */
    void add(Proposal proposal) {
        if (!follows(proposal.zxid(), last())) {
            throw new IllegalStateException(
                    Zxid.toString(proposal.zxid()) + " after " + Zxid.toString(last()));
        }
        if (Zxid.counter(proposal.zxid()) == 1) {
            previousEndChecksum = checksum(last());
            previousEnd = size == 0 ? -1 : last();
        }
        if (size == ring.length) {
            grow();
        }
        ring[(first + size) & (ring.length - 1)] = proposal;
        size++;
        count(proposal, 1);
    }

    private void count(Proposal proposal, long sign) {
        bytes += sign * proposal.txn().length();
        heapBytes += sign * proposal.heapBytes();
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Whether {@code zxid} can come directly after {@code last} in a history. */
    static boolean follows(long zxid, long last) {
        return Zxid.epoch(zxid) == Zxid.epoch(last)
                ? zxid == last + 1
                : zxid > last && Zxid.counter(zxid) == 1;
    }

    private void grow() {
        Proposal[] larger = new Proposal[ring.length * 2];
        for (int i = 0; i < size; i++) {
            larger[i] = get(i);
        }
        ring = larger;
        first = 0;
    }

    /** Removes the oldest entries beyond the limits, but none after {@code settled}. */
    void trim(long settled) {
        while (((size > txnsKept && bytes > bytesKept) || heapBytes > heapBytesMax)
                && get(0).zxid() <= settled) {
            Proposal oldest = get(0);
            ring[first] = null;
            first = (first + 1) & (ring.length - 1);
            size--;
            count(oldest, -1);
            floor = oldest.zxid();
        }
    }

    /** Removes all entries after {@code zxid}, which becomes the last one. */
    void truncate(long zxid) {
        if (zxid <= previousEnd) {
            previousEnd = -1;
        }
        if (zxid < floor) {
            reset(zxid);
            return;
        }
        while (size > 0 && last() > zxid) {
            int index = (first + size - 1) & (ring.length - 1);
            count(ring[index], -1);
            ring[index] = null;
            size--;
        }
        if (last() != zxid) {
            throw new IllegalStateException(
                    "truncated to " + Zxid.toString(zxid) + ", behind " + Zxid.toString(last()));
        }
    }

    /** Begins again with another history, which ends with {@code zxid}. */
    void reset(long zxid) {
        Arrays.fill(ring, null);
        first = 0;
        size = 0;
        bytes = 0;
        heapBytes = 0;
        previousEnd = -1;
        floor = zxid;
    }

    /** The number of entries up to {@code zxid}. */
    int countUpTo(long zxid) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (get(middle).zxid() <= zxid) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The entries with indexes in {@code [from, to)}; a copy. */
    List<Proposal> list(int from, int to) {
        Proposal[] entries = new Proposal[Math.max(0, to - from)];
        for (int i = 0; i < entries.length; i++) {
            entries[i] = get(from + i);
        }
        return List.of(entries);
    }

    /**
     * The checksum of the last entry up to {@code zxid} that is not a refused request. Those are
     * logged without a comparison of the trees, so they prove nothing.
     */
    Optional<Checksum> checksum(long zxid) {
        int index = countUpTo(zxid) - 1;
        while (index >= 0 && get(index).isFailed()) {
            index--;
        }
        if (index < 0) {
            return zxid == previousEnd ? previousEndChecksum : Optional.empty();
        }
        CRC32C crc = new CRC32C();
        crc.update(get(index).txn().toByteArray());
        return Optional.of(new Checksum(get(index).zxid(), (int) crc.getValue()));
    }

    /** The last transaction up to {@code zxid}: an entry, or at least the floor. */
    long lastUpTo(long zxid) {
        int count = countUpTo(zxid);
        return count == 0 ? floor : get(count - 1).zxid();
    }
}
