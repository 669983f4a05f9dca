package zabra.client;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import zabra.protocol.Paths;
import zabra.protocol.SetWatches;

/**
 * The watchers of a client, by the client's paths. A server forgets watches with their connection,
 * so the client sets these again when it reconnects.
 */
final class WatchRegistry {
    /** So many characters of paths go into one request: the servers limit its length. */
    private static final int REQUEST_LENGTH = 128 << 10;

    /** Where a watcher waits. */
    enum Table {
        DATA,
        /** Of a znode that was not there. */
        EXIST,
        CHILD,
        PERSISTENT,
        RECURSIVE
    }

    private final Map<Table, Map<String, Set<Watcher>>> tables = new EnumMap<>(Table.class);

    WatchRegistry() {
        for (Table table : Table.values()) {
            tables.put(table, new LinkedHashMap<>());
        }
    }

    void add(Table table, String path, Watcher watcher) {
        tables.get(table).computeIfAbsent(path, key -> new LinkedHashSet<>()).add(watcher);
    }

    /** Those who are told of it, each once; those who wanted to be told once are forgotten. */
    Set<Watcher> fire(WatchEvent event) {
        Set<Watcher> told = new LinkedHashSet<>();
        String path = event.path();
        switch (event.type()) {
            case CREATED, DATA_CHANGED -> {
                take(Table.DATA, path, told);
                take(Table.EXIST, path, told);
            }
            case CHILDREN_CHANGED -> take(Table.CHILD, path, told);
            case DELETED -> {
                take(Table.DATA, path, told);
                take(Table.EXIST, path, told);
                take(Table.CHILD, path, told);
            }
        }
        told.addAll(tables.get(Table.PERSISTENT).getOrDefault(path, Set.of()));
        if (event.type() != WatchEvent.Type.CHILDREN_CHANGED) {
            Map<String, Set<Watcher>> recursive = tables.get(Table.RECURSIVE);
            for (String above = path; !recursive.isEmpty(); above = Paths.parent(above)) {
                told.addAll(recursive.getOrDefault(above, Set.of()));
                if (above.equals(Paths.ROOT)) {
                    break;
                }
            }
        }
        return told;
    }

    private void take(Table table, String path, Set<Watcher> told) {
        Set<Watcher> watchers = tables.get(table).remove(path);
        if (watchers != null) {
            told.addAll(watchers);
        }
    }

    /** Forgets them; the kinds of those that there were. */
    Set<WatchKind> remove(String path, WatchKind kind) {
        Set<WatchKind> removed = EnumSet.noneOf(WatchKind.class);
        for (Table table : Table.values()) {
            boolean meant = kind == WatchKind.ANY || kind == kind(table);
            if (meant && tables.get(table).remove(path) != null) {
                removed.add(kind(table));
            }
        }
        return removed;
    }

    void removeWatcher(String path, Watcher watcher) {
        for (Map<String, Set<Watcher>> table : tables.values()) {
            Set<Watcher> watchers = table.get(path);
            if (watchers != null && watchers.remove(watcher) && watchers.isEmpty()) {
                table.remove(path);
            }
        }
    }

    boolean isWatched(String path) {
        return tables.values().stream().anyMatch(table -> table.containsKey(path));
    }

    Set<Watcher> all() {
        Set<Watcher> all = new LinkedHashSet<>();
        tables.values().forEach(table -> table.values().forEach(all::addAll));
        return all;
    }

    private static WatchKind kind(Table table) {
        return switch (table) {
            case DATA, EXIST -> WatchKind.DATA;
            case CHILD -> WatchKind.CHILDREN;
            case PERSISTENT -> WatchKind.PERSISTENT;
            case RECURSIVE -> WatchKind.PERSISTENT_RECURSIVE;
        };
    }

    /**
     * What the next server is asked to watch, in requests that are not too long.
     *
     * @param zxid the last one of which this client knows the changes
     * @param absolute makes the path of a client that of the server
     */
    List<SetWatches> requests(long zxid, UnaryOperator<String> absolute) {
        List<SetWatches> requests = new ArrayList<>();
        Map<Table, List<String>> lists = lists();
        int length = 0;
        for (Table table : Table.values()) {
            for (String path : tables.get(table).keySet()) {
                String name = absolute.apply(path);
                if (length > 0 && length + name.length() > REQUEST_LENGTH) {
                    requests.add(request(zxid, lists));
                    lists = lists();
                    length = 0;
                }
                lists.get(table).add(name);
                length += name.length();
            }
        }
        if (length > 0) {
            requests.add(request(zxid, lists));
        }
        return requests;
    }

    private static Map<Table, List<String>> lists() {
        Map<Table, List<String>> lists = new EnumMap<>(Table.class);
        for (Table table : Table.values()) {
            lists.put(table, new ArrayList<>());
        }
        return lists;
    }

    private static SetWatches request(long zxid, Map<Table, List<String>> lists) {
        return new SetWatches(
                zxid,
                lists.get(Table.DATA),
                lists.get(Table.EXIST),
                lists.get(Table.CHILD),
                lists.get(Table.PERSISTENT),
                lists.get(Table.RECURSIVE));
    }
}
