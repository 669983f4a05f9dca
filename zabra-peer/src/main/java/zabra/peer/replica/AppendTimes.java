package zabra.peer.replica;

import java.util.ArrayDeque;

/**
 * When transactions were handed to the log. Those of one turn of the replica share an entry.
 * Replica thread only.
 */
final class AppendTimes {
    private static final class Entry {
        private final long micros;
        private long last;

        Entry(long micros) {
            this.micros = micros;
        }
    }

    private final ArrayDeque<Entry> entries = new ArrayDeque<>();

    void add(long zxid, long micros) {
        Entry newest = entries.peekLast();
        if (newest == null || newest.micros != micros) {
            newest = new Entry(micros);
            entries.add(newest);
        }
        newest.last = zxid;
    }

    /** The time of this transaction. Forgets all before it. */
    long take(long zxid) {
        while (entries.getFirst().last < zxid) {
            entries.removeFirst();
        }
        return entries.getFirst().micros;
    }

    /** Transactions after {@code zxid} were removed. */
    void truncate(long zxid) {
        for (Entry entry : entries) {
            entry.last = Math.min(entry.last, zxid);
        }
    }

    void clear() {
        entries.clear();
    }
}
