package zabra.server.load;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import zabra.json.JsonObject;
import zabra.peer.Peer;
import zabra.peer.connection.ClientConnection;
import zabra.peer.connection.WaitReason;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.load.Accounting;
import zabra.peer.load.ClientInfo;
import zabra.protocol.Stat;
import zabra.protocol.Zxid;
import zabra.tree.SubtreeSize;
import zabra.tree.ZnodeView;
import zabra.tree.watch.Watcher;

/** Reports on subtrees, and on who owns or watches a znode. */
record TreeReports(Peer peer, SessionControl sessions) {
    private static final int LISTED_MAX = 100;
    private static final int WATCH_SAMPLES = 5_000;

    JsonObject subtrees() {
        Set<String> listed = new HashSet<>();
        List<SubtreeSize> byCount =
                peer.readTree(tree -> tree.largestSubtrees(ReportJson.ROWS, SubtreeSize::znodes));
        List<SubtreeSize> byBytes =
                peer.readTree(tree -> tree.largestSubtrees(ReportJson.ROWS, SubtreeSize::bytes));
        return new JsonObject()
                .put(
                        "largest",
                        Stream.concat(byCount.stream(), byBytes.stream())
                                .filter(size -> listed.add(size.path()))
                                .map(size ->
                                        new JsonObject()
                                                .put("path", size.path())
                                                .put("znodes", size.znodes())
                                                .put("bytes", size.bytes())))
                .put("watched", watched());
    }

    private Stream<JsonObject> watched() {
        List<Map.Entry<String, Integer>> sample = new ArrayList<>();
        peer.watches().sample(WATCH_SAMPLES, (path, count) -> sample.add(Map.entry(path, count)));
        Map<String, Integer> counts = new TreeMap<>();
        for (Map.Entry<String, Integer> each : sample) {
            Subtrees.around(Accounting.cut(each.getKey()))
                    .forEach(path -> counts.merge(path, each.getValue(), Integer::sum));
        }
        return counts.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(ReportJson.ROWS)
                .map(each ->
                        new JsonObject()
                                .put("path", each.getKey())
                                .put("watches", each.getValue()));
    }

    JsonObject znode(String path) {
        ZnodeView view = new ZnodeView();
        Stat stat = peer.readTree(tree -> tree.find(path, view) ? view.stat() : null);
        long owner = stat == null ? 0 : stat.ephemeralOwner();
        List<Map.Entry<Watcher, String>> watchers = new ArrayList<>();
        peer.watches()
                .forEachWatcherOf(path, (watcher, kind) -> watchers.add(Map.entry(watcher, kind)));
        List<LockQueue.Entry> queue = peer.readTree(tree -> LockQueue.read(tree, path));
        return new JsonObject()
                .put("exists", stat != null)
                .put("pzxid", stat == null ? null : Zxid.toString(stat.pzxid()))
                .put("queueLength", queue == null ? null : queue.size())
                .put(
                        "queue",
                        queue == null || queue.isEmpty()
                                ? List.of()
                                : queue(LockQueue.sorted(queue)))
                .put(
                        "owner",
                        owner == 0
                                ? null
                                : ReportJson.client(
                                        sessions.find(owner).orElse(ClientInfo.unknown(owner))))
                .put("watcherCount", watchers.size())
                .put(
                        "watchers",
                        watchers.stream()
                                .limit(LISTED_MAX)
                                .map(each ->
                                        ReportJson.client(((ClientHandle) each.getKey()).info())
                                                .put("kind", each.getValue())));
    }

    private List<JsonObject> queue(List<LockQueue.Entry> entries) {
        Map<Long, ClientConnection> connections = sessions.connections();
        List<JsonObject> rows = new ArrayList<>();
        for (int i = 0; i < Math.min(entries.size(), LISTED_MAX); i++) {
            LockQueue.Entry entry = entries.get(i);
            ClientConnection connection = connections.get(entry.sessionId());
            rows.add(
                    ReportJson.client(
                                    connection == null
                                            ? ClientInfo.unknown(entry.sessionId())
                                            : sessions.info(connection))
                            .put("name", entry.name())
                            .put("role", LockQueue.role(entries, i))
                            .put("since", entry.since()));
        }
        return rows;
    }

    /** Null if there is no such session. */
    JsonObject session(long sessionId) {
        Optional<ClientInfo> client = sessions.find(sessionId);
        Integer timeout = peer.readTree(tree -> tree.sessions().get(sessionId));
        if (client.isEmpty() && timeout == null) {
            return null;
        }
        List<String> ephemerals = peer.readTree(tree -> tree.ephemerals(sessionId));
        return ReportJson.client(client.orElse(ClientInfo.unknown(sessionId)))
                .put("connected", client.isPresent())
                .put(
                        "waitsFor",
                        sessions.waitReasons(sessionId)
                                .map(reasons -> reasons.stream().map(WaitReason::label))
                                .orElse(null))
                .put("timeoutMillis", timeout)
                .put("ephemeralCount", ephemerals.size())
                .put("ephemerals", ephemerals.stream().limit(LISTED_MAX).map(Accounting::cut));
    }
}
