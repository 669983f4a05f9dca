package zabra.tree;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.HeapBytes;
import zabra.protocol.JuteWriter;

/**
 * The paths of ephemerals by session, of containers, and of TTL nodes. The sets are sorted, so a
 * reader can take a slice of paths, and continue after that slice even if the tree has changed.
 */
final class OwnerIndex {
    /** An entry of a set, and its places in the lists that closing a session makes. */
    private static final int ENTRY_BYTES = 48;

    private static final int RANKED_BYTES_MIN = 16 << 10;

    /** The ephemerals of one session. */
    private static final class Owned {
        private final NavigableSet<String> paths = new TreeSet<>();
        private long listBytes;
    }

    private final TreeOptions options;
    private final Ranking<Long> ranking = new Ranking<>(RANKED_BYTES_MIN, Long::compare, _ -> 0);
    private final Map<Long, Owned> ephemerals = new HashMap<>();
    private final NavigableSet<String> containers = new TreeSet<>();
    private final NavigableSet<String> ttlNodes = new TreeSet<>();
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

    private NavigableSet<String> pathsOf(long session) {
        Owned owned = ephemerals.get(session);
        return owned == null ? Collections.emptyNavigableSet() : owned.paths;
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
        return List.copyOf(pathsOf(session));
    }

    List<String> ephemerals(long session, String prefix) {
        return withPrefix(session, prefix).toList();
    }

    private Stream<String> withPrefix(long session, String prefix) {
        return from(pathsOf(session), prefix, true).takeWhile(path -> path.startsWith(prefix));
    }

    long pathBytes(long session, String prefix) {
        return withPrefix(session, prefix).mapToLong(OwnerIndex::encodedBytes).sum();
    }

    /** In no order. */
    List<Long> ephemeralOwners() {
        return new ArrayList<>(ephemerals.keySet());
    }

    List<String> ephemeralsAfter(long session, String path, int max) {
        return from(pathsOf(session), path, false).limit(max).toList();
    }

    List<String> containersAfter(String path, int max) {
        return from(containers, path, false).limit(max).toList();
    }

    List<String> ttlNodesAfter(String path, int max) {
        return from(ttlNodes, path, false).limit(max).toList();
    }

    /** Uses the iterator, because the stream of a tail set may first count all its elements. */
    private static Stream<String> from(NavigableSet<String> paths, String path, boolean inclusive) {
        Iterator<String> rest = paths.tailSet(path, inclusive).iterator();
        return StreamSupport.stream(
                Spliterators.spliteratorUnknownSize(rest, Spliterator.ORDERED), false);
    }
}
