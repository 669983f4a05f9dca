package zabra.peer.access;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import zabra.protocol.Paths;

/**
 * Who has needed what at which path, and when last. Every request counts. At its bound, the record
 * merges deep paths and neighbouring addresses, so it loses precision but never a use. Thread-safe;
 * a use that is known takes no lock.
 */
public final class UseRecord {
    /**
     * The needs at one path, as {@link Need#words}.
     *
     * @param here on this znode
     * @param below on some znodes of its subtree
     * @param last milliseconds since 1970
     */
    public record Use(String path, List<String> here, List<String> below, long last) {
        public int needs() {
            return Need.of(here) | Need.of(below);
        }

        /** This use without the needs that the two sets lack. */
        public Use only(int onZnode, int onDescendants) {
            return new Use(
                    path,
                    Need.words(Need.of(here) & onZnode),
                    Need.words(Need.of(below) & onDescendants),
                    last);
        }
    }

    /** The uses of one {@link ClientKey}. The address is empty if the key has none. */
    public record Client(String address, List<String> logins, List<Use> uses) {
        public ClientKey key() {
            return new ClientKey(Network.parse(address), logins);
        }
    }

    /** Merges the clients that have the same wider key, if there are at least {@code size}. */
    private record Merge(int v4Bits, int v6Bits, boolean anyLogin, int size) {
        ClientKey of(ClientKey key) {
            return key.widen(v4Bits, v6Bits, anyLogin);
        }
    }

    /** Crowds come first, so that a flood does not blur the other clients. */
    private static final List<Merge> MERGES =
            List.of(
                    new Merge(32, 128, true, 16),
                    new Merge(24, 64, false, 16),
                    new Merge(24, 64, true, 64),
                    new Merge(16, 48, false, 256),
                    new Merge(24, 64, false, 2),
                    new Merge(24, 64, true, 2),
                    new Merge(16, 48, true, 2),
                    new Merge(8, 32, true, 2),
                    new Merge(0, 0, true, 2));

    /** The place of one key in the record. A connection caches the entry until a merge. */
    static final class Entry {
        private final UsedPaths paths = new UsedPaths();
        private volatile boolean merged;

        /** Whether {@link UseRecord#add} would change nothing. */
        boolean has(byte[] path, int from, int end, Need need, long nowMillis) {
            int to = recordedEnd(path, from, end, need);
            return !merged
                    && paths.has(
                            path, from, to, need.bit(), need.reachesBelow() || to < end, nowMillis);
        }
    }

    private final long bytesMax;
    private final Map<ClientKey, Entry> entries = new LinkedHashMap<>();
    private long keyBytes;
    private long pathBytes;
    private long additions;

    public UseRecord(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** An ephemeral often has another name in the next session, so it counts for its parent. */
    private static int recordedEnd(byte[] path, int from, int end, Need need) {
        int parentEnd =
                need == Need.CREATE_EPHEMERAL ? RequestNeeds.parentEnd(path, from, end) : from;
        return parentEnd > from ? parentEnd : end;
    }

    /** Records a need, unless its path is invalid. Returns the client's place. */
    synchronized Entry add(
            ClientKey key, byte[] path, int from, int end, Need need, long nowMillis) {
        int to = recordedEnd(path, from, end, need);
        String text =
                to == from ? Paths.ROOT : new String(path, from, to - from, StandardCharsets.UTF_8);
        boolean below = need.reachesBelow() || to < end;
        return add(key, text, below ? 0 : need.bit(), below ? need.bit() : 0, nowMillis);
    }

    /** Records a client that may have used nothing. */
    synchronized void addClient(ClientKey key) {
        add(key, Paths.ROOT, 0, 0, 0);
    }

    /** Adds what an earlier process has recorded. */
    public synchronized void addAll(List<Client> clients) {
        for (Client client : clients) {
            ClientKey key = client.key();
            for (Use use : client.uses()) {
                add(key, use.path(), Need.of(use.here()), Need.of(use.below()), use.last());
            }
        }
    }

    private Entry add(ClientKey key, String path, int here, int below, long millis) {
        Entry entry = entryOf(key);
        if (Paths.isValid(path)) {
            pathBytes -= entry.paths.bytes();
            additions += entry.paths.add(path, here, below, millis) ? 1 : 0;
            pathBytes += entry.paths.bytes();
        }
        if (keyBytes > bytesMax / 3) {
            mergeClients();
        }
        if (heapBytes() > bytesMax) {
            mergePaths();
        }
        return entry;
    }

    private Entry entryOf(ClientKey key) {
        Entry entry = entries.get(key);
        for (int i = 0; entry == null && i < MERGES.size(); i++) {
            entry = entries.get(MERGES.get(i).of(key));
        }
        return entry == null ? create(key) : entry;
    }

    private Entry create(ClientKey key) {
        Entry entry = new Entry();
        entries.put(key, entry);
        keyBytes += key.heapBytes();
        return entry;
    }

    private void mergeClients() {
        for (Merge merge : MERGES) {
            Map<ClientKey, List<ClientKey>> groups = new LinkedHashMap<>();
            for (ClientKey key : entries.keySet()) {
                groups.computeIfAbsent(merge.of(key), _ -> new ArrayList<>()).add(key);
            }
            List<List<ClientKey>> largestFirst = new ArrayList<>(groups.values());
            largestFirst.sort(Comparator.comparingInt(group -> -group.size()));
            for (List<ClientKey> group : largestFirst) {
                if (keyBytes > bytesMax / 4 && group.size() >= merge.size()) {
                    merge(group, merge.of(group.getFirst()));
                }
            }
        }
        pathBytes = entries.values().stream().mapToLong(entry -> entry.paths.bytes()).sum();
    }

    private void merge(List<ClientKey> group, ClientKey wider) {
        Entry all = entries.get(wider);
        all = all == null ? create(wider) : all;
        for (ClientKey key : group) {
            Entry one = key.equals(wider) ? null : entries.remove(key);
            if (one != null) {
                one.merged = true;
                all.paths.addAll(one.paths);
                keyBytes -= key.heapBytes();
            }
        }
    }

    /** The client with the most paths loses its deepest level, until there is room again. */
    private void mergePaths() {
        PriorityQueue<UsedPaths> largestFirst =
                new PriorityQueue<>(Comparator.comparingLong(paths -> -paths.bytes()));
        entries.values().forEach(entry -> largestFirst.add(entry.paths));
        while (pathBytes > 0 && heapBytes() > bytesMax * 3 / 4) {
            UsedPaths largest = largestFirst.remove();
            pathBytes -= largest.bytes();
            largest.mergeDeepest();
            pathBytes += largest.bytes();
            largestFirst.add(largest);
        }
    }

    public synchronized long heapBytes() {
        return keyBytes + pathBytes;
    }

    /** Grows whenever the record learns more than a later time. */
    public synchronized long additions() {
        return additions;
    }

    public synchronized List<Client> clients() {
        List<Client> clients = new ArrayList<>();
        entries.forEach((key, entry) ->
                clients.add(
                        new Client(
                                key.network().map(Network::toString).orElse(""),
                                key.logins(),
                                entry.paths.uses())));
        return clients;
    }
}
