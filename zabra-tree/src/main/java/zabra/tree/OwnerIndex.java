package zabra.tree;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.HeapBytes;
import zabra.protocol.JuteWriter;

/** The paths of ephemerals by session, of containers, and of TTL nodes. */
final class OwnerIndex {
    /** An entry of a set, and its places in the lists that closing a session makes. */
    private static final int ENTRY_BYTES = 48;

    private static final int RANKED_BYTES_MIN = 16 << 10;

    /** The ephemerals of one session. */
    private static final class Owned {
        private final Set<String> paths = new HashSet<>(2);
        private long listBytes;
    }

    private final TreeOptions options;
    private final Ranking<Long> ranking = new Ranking<>(RANKED_BYTES_MIN, Long::compare, _ -> 0);
    private final Map<Long, Owned> ephemerals = new HashMap<>();
    private final Set<String> containers = new HashSet<>();
    private final Set<String> ttlNodes = new HashSet<>();
    private int ephemeralCount;
    private long heapBytes;
    private EphemeralListener listener = EphemeralListener.NONE;

    OwnerIndex(TreeOptions options) {
        this.options = options;
    }

    /** A znode appeared; a stored owner of 0 is in no index. */
    void add(String path, long owner) {
        heapBytes += heapBytes(path, owner);
        if (owner == EphemeralOwner.CONTAINER) {
            containers.add(path);
        } else if (options.isTtl(owner)) {
            ttlNodes.add(path);
        } else if (owner != 0) {
            Owned owned = ephemerals.computeIfAbsent(owner, _ -> new Owned());
            if (owned.paths.add(path)) {
                count(owner, owned, path, 1);
            }
        }
    }

    /** A znode is gone. */
    void remove(String path, long owner) {
        heapBytes -= heapBytes(path, owner);
        if (owner == EphemeralOwner.CONTAINER) {
            containers.remove(path);
        } else if (options.isTtl(owner)) {
            ttlNodes.remove(path);
        } else if (owner != 0) {
            Owned owned = ephemerals.get(owner);
            if (owned != null && owned.paths.remove(path)) {
                count(owner, owned, path, -1);
                if (owned.paths.isEmpty()) {
                    ephemerals.remove(owner);
                }
            }
        }
    }

    private void count(long session, Owned owned, String path, int change) {
        ephemeralCount += change;
        long before = owned.listBytes;
        owned.listBytes += change * encodedBytes(path);
        if (ranking.moves(before, owned.listBytes)) {
            ranking.move(session, before, owned.listBytes);
        }
        listener.changed(session, path, change);
    }

    private static long encodedBytes(String path) {
        return (long) Integer.BYTES + JuteWriter.utf8Length(path);
    }

    List<Ranked<Long>> largestOwners(int count) {
        return ranking.first(count, session -> ephemerals.get(session).listBytes);
    }

    private Set<String> pathsOf(long session) {
        Owned owned = ephemerals.get(session);
        return owned == null ? Set.of() : owned.paths;
    }

    private static long heapBytes(String path, long owner) {
        return owner == 0 ? 0 : ENTRY_BYTES + HeapBytes.of(path);
    }

    long heapBytes() {
        return heapBytes + ranking.heapBytes();
    }

    void reportTo(EphemeralListener next) {
        listener = next;
    }

    int ttlCount() {
        return ttlNodes.size();
    }

    int ephemeralCount() {
        return ephemeralCount;
    }

    int ephemeralCount(long session) {
        return pathsOf(session).size();
    }

    List<String> ephemerals(long session) {
        Set<String> paths = pathsOf(session);
        return paths.isEmpty() ? List.of() : sorted(paths);
    }

    List<String> ephemerals(long session, String prefix) {
        return withPrefix(session, prefix).sorted().toList();
    }

    private Stream<String> withPrefix(long session, String prefix) {
        return pathsOf(session).stream().filter(path -> path.startsWith(prefix));
    }

    long pathBytes(long session, String prefix) {
        return withPrefix(session, prefix).mapToLong(OwnerIndex::encodedBytes).sum();
    }

    /** In the order of session ids. */
    void forEachEphemeralOwner(BiConsumer<Long, List<String>> consumer) {
        List<Long> sessions = new ArrayList<>(ephemerals.keySet());
        sessions.sort(null);
        for (Long session : sessions) {
            consumer.accept(session, sorted(pathsOf(session)));
        }
    }

    List<String> containers() {
        return sorted(containers);
    }

    List<String> ttlNodes() {
        return sorted(ttlNodes);
    }

    private static List<String> sorted(Set<String> paths) {
        List<String> list = new ArrayList<>(paths);
        list.sort(null);
        return list;
    }
}
