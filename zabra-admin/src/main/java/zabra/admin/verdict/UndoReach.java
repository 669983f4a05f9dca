package zabra.admin.verdict;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import zabra.admin.reports.ServerFacts;
import zabra.admin.reports.ServerFacts.LogSpan;
import zabra.admin.survey.MemberStatus;

/**
 * How far back an undo reaches: each write since then is in the log of a server that serves, or in
 * a backup.
 *
 * @param source names the files that have the oldest of these writes
 */
public record UndoReach(long millis, String source) {
    private record Held(MemberStatus server, LogSpan span) {}

    /** Empty if no server that serves has told what its files have. */
    public static Optional<UndoReach> of(List<MemberStatus> servers) {
        List<Held> spans =
                servers.stream()
                        .filter(MemberStatus::serves)
                        .flatMap(server ->
                                spans(server).stream().map(span -> new Held(server, span)))
                        .toList();
        Optional<UndoReach> reach = Optional.empty();
        for (Optional<Held> older = around(spans, Long.MAX_VALUE);
                older.isPresent();
                older = around(spans, older.get().span.after())) {
            reach =
                    Optional.of(
                            new UndoReach(
                                    older.get().span.beginAgeMillis(),
                                    "the files of " + nameOf(older.get().server, servers)));
        }
        return reach.map(ofServers -> withBackups(ofServers, servers));
    }

    /** The parts of a server's log; none for ZooKeeper and up to release 0.10.0. */
    public static List<LogSpan> spans(MemberStatus server) {
        return server.facts().flatMap(facts -> facts.evidence().log()).orElse(List.of());
    }

    /** The span with this transaction that begins first. */
    private static Optional<Held> around(List<Held> spans, long zxid) {
        return spans.stream()
                .filter(held -> held.span.has(zxid))
                .min(Comparator.comparingLong(held -> held.span.after()));
    }

    private static UndoReach withBackups(UndoReach ofServers, List<MemberStatus> servers) {
        UndoReach best = ofServers;
        for (MemberStatus server : servers) {
            boolean joins =
                    server.facts()
                            .flatMap(facts -> facts.evidence().backup())
                            .filter(backup -> backup.ageMillis() <= ofServers.millis)
                            .isPresent();
            Optional<UndoReach> store = ofBackup(server, servers);
            if (joins && store.isPresent() && store.get().millis > best.millis) {
                best = store.get();
            }
        }
        return best;
    }

    /**
     * How far the store of a server's backup reaches; empty unless that backup has just checked the
     * store.
     */
    public static Optional<UndoReach> ofBackup(MemberStatus server, List<MemberStatus> servers) {
        return server.facts()
                .flatMap(facts -> facts.evidence().store())
                .filter(store ->
                        store.restorable() && store.ageMillis() <= ServerFacts.EVIDENCE_MILLIS_MAX)
                .flatMap(ServerFacts.Store::reachMillis)
                .map(millis -> new UndoReach(millis, "the backup of " + nameOf(server, servers)));
    }

    private static String nameOf(MemberStatus server, List<MemberStatus> servers) {
        return servers.size() == 1 ? "the server" : "server " + server.name();
    }
}
