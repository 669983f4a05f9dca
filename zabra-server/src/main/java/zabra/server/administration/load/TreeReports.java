package zabra.server.administration.load;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import zabra.admin.reports.Reports;
import zabra.admin.reports.Reports.Client;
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
public record TreeReports(Peer peer, SessionControl sessions) {
    private static final int LISTED_MAX = 100;
    private static final int WATCH_SAMPLES = 5_000;

    public Reports.Sizes subtrees() {
        Set<String> listed = new HashSet<>();
        List<SubtreeSize> byCount =
                peer.readTree(tree -> tree.largestSubtrees(ReportJson.ROWS, SubtreeSize::znodes));
        List<SubtreeSize> byBytes =
                peer.readTree(tree -> tree.largestSubtrees(ReportJson.ROWS, SubtreeSize::bytes));
        return new Reports.Sizes(
                Stream.concat(byCount.stream(), byBytes.stream())
                        .filter(size -> listed.add(size.path()))
                        .map(size -> new Reports.Size(size.path(), size.znodes(), size.bytes()))
                        .toList(),
                watched());
    }

    private List<Reports.Watches> watched() {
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
                .map(each -> new Reports.Watches(each.getKey(), each.getValue()))
                .toList();
    }

    /** Whether the znode exists. Also true while the server loads its tree. */
    public boolean mayHave(String path) {
        return peer.readTree(tree -> tree.isUnloaded() || tree.find(path, new ZnodeView()));
    }

    public Reports.Znode znode(String path) {
        ZnodeView view = new ZnodeView();
        Stat stat = peer.readTree(tree -> tree.find(path, view) ? view.stat() : null);
        long owner = stat == null ? 0 : stat.ephemeralOwner();
        List<Map.Entry<Watcher, String>> watchers = new ArrayList<>();
        peer.watches()
                .forEachWatcherOf(path, (watcher, kind) -> watchers.add(Map.entry(watcher, kind)));
        List<LockQueue.Entry> queue = peer.readTree(tree -> LockQueue.read(tree, path));
        return new Reports.Znode(
                stat != null,
                stat == null ? null : Zxid.toString(stat.pzxid()),
                queue == null ? null : queue.size(),
                queue == null || queue.isEmpty() ? List.of() : queue(LockQueue.sorted(queue)),
                owner == 0
                        ? null
                        : Client.of(sessions.find(owner).orElse(ClientInfo.unknown(owner))),
                watchers.size(),
                watchers.stream().limit(LISTED_MAX).map(TreeReports::watch).toList());
    }

    private static Reports.Watch watch(Map.Entry<Watcher, String> kind) {
        return new Reports.Watch(Client.of(((ClientHandle) kind.getKey()).info()), kind.getValue());
    }

    private List<Reports.Waiter> queue(List<LockQueue.Entry> entries) {
        Map<Long, ClientConnection> connections = sessions.connections();
        List<Reports.Waiter> rows = new ArrayList<>();
        for (int i = 0; i < Math.min(entries.size(), LISTED_MAX); i++) {
            LockQueue.Entry entry = entries.get(i);
            ClientInfo client = sessions.info(entry.sessionId(), connections);
            String role = LockQueue.role(entries, i);
            rows.add(new Reports.Waiter(Client.of(client), entry.name(), role, entry.since()));
        }
        return rows;
    }

    /** Empty if there is no such session. */
    public Optional<Reports.Session> session(long sessionId) {
        Optional<ClientInfo> client = sessions.find(sessionId);
        Integer timeout = peer.readTree(tree -> tree.sessions().get(sessionId));
        if (client.isEmpty() && timeout == null) {
            return Optional.empty();
        }
        List<String> ephemerals = peer.listEphemerals(sessionId);
        return Optional.of(
                new Reports.Session(
                        Client.of(client.orElse(ClientInfo.unknown(sessionId))),
                        client.isPresent(),
                        sessions.waitReasons(sessionId)
                                .map(reasons -> reasons.stream().map(WaitReason::label).toList())
                                .orElse(null),
                        timeout,
                        ephemerals.size(),
                        ephemerals.stream().limit(LISTED_MAX).map(Accounting::cut).toList()));
    }
}
