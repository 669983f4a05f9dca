package zabra.consensus.lostdata;

import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** A set of servers is the bits of an int. Bit 0 is the server with index 0, and the sid 1. */
final class Sets {
    static final int SERVERS_MAX = 5;

    private Sets() {}

    static int of(int index) {
        return 1 << index;
    }

    static boolean has(int set, int index) {
        return (set & of(index)) != 0;
    }

    static long sid(int index) {
        return index + 1L;
    }

    static int index(long sid) {
        return (int) sid - 1;
    }

    static int ofSids(Set<Long> sids) {
        return sids.stream().mapToInt(sid -> of(index(sid))).sum();
    }

    static SortedSet<Long> sids(int set) {
        SortedSet<Long> sids = new TreeSet<>();
        for (int index = 0; index < SERVERS_MAX; index++) {
            if (has(set, index)) {
                sids.add(sid(index));
            }
        }
        return sids;
    }
}
