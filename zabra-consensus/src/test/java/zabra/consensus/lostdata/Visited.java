package zabra.consensus.lostdata;

/**
 * The states that a search has reached. Two states count as one if they differ only in the numbers
 * of servers that have the same weights. The shipped code uses those numbers only to break ties.
 *
 * <p>The set keeps a hash of 64 bits for each state. Among ten million states, two share a hash
 * with a chance of about 1 in 400,000.
 */
final class Visited {
    /** Equal for servers that can take each other's place. */
    private final long[] seats;

    /** A hash table, in which 0 is a free slot. */
    private long[] slots = new long[1 << 10];

    private int size;

    Visited(Setup setup) {
        seats = new long[setup.servers()];
        for (int index = 0; index < seats.length; index++) {
            long sid = Sets.sid(index);
            long before =
                    setup.before().isVoter(sid) ? setup.before().quorums().weight(sid) + 1 : 0;
            long after = setup.after().isVoter(sid) ? setup.after().quorums().weight(sid) + 1 : 0;
            seats[index] = before * 16 + after;
        }
    }

    int size() {
        return size;
    }

    /** Returns whether the state is new. */
    boolean add(State state) {
        if (!put(slots, hash(state))) {
            return false;
        }
        if (++size > slots.length / 2) {
            long[] larger = new long[slots.length * 2];
            for (long hash : slots) {
                boolean _ = hash != 0 && put(larger, hash);
            }
            slots = larger;
        }
        return true;
    }

    private static boolean put(long[] table, long hash) {
        int slot = (int) hash & (table.length - 1);
        while (table[slot] != 0 && table[slot] != hash) {
            slot = (slot + 1) & (table.length - 1);
        }
        boolean isNew = table[slot] == 0;
        table[slot] = hash;
        return isNew;
    }

    /** A sum over the servers, so their order does not matter. */
    private long hash(State state) {
        long[] names = new long[seats.length];
        for (int index = 0; index < names.length; index++) {
            Server server = state.get(index);
            names[index] = (seats[index] << 32 | server.code()) * 8;
            // Two leaders that look the same need two names, because they count different servers.
            for (int earlier = 0; earlier < index && server.answered != 0; earlier++) {
                if (names[earlier] == names[index]) {
                    names[index]++;
                }
            }
        }
        long sum = mix(~(long) state.code());
        for (int index = 0; index < names.length; index++) {
            long hash = mix(names[index]);
            for (int other = 0; other < names.length; other++) {
                Server leader = state.get(other);
                if (Sets.has(leader.answered, index)) {
                    int marked = Sets.has(leader.marked, index) ? 2 : 0;
                    int gone = Sets.has(leader.gone, index) ? 1 : 0;
                    hash += mix(~(names[other] * 4 + marked + gone));
                }
            }
            sum += mix(hash);
        }
        return sum == 0 ? 1 : sum;
    }

    /** The last step of SplitMix64. */
    private static long mix(long value) {
        long bits = value + 0x9e3779b97f4a7c15L;
        bits = (bits ^ bits >>> 30) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ bits >>> 27) * 0x94d049bb133111ebL;
        return bits ^ bits >>> 31;
    }
}
