package zabra.cli.history;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import zabra.admin.reports.Reports.ListedSession;
import zabra.admin.reports.SessionQuery;
import zabra.admin.survey.Answer.Located;
import zabra.admin.survey.Sessions;
import zabra.cli.client.Connections;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.server.data.history.Change;
import zabra.server.telemetry.audit.SessionRecord;
import zabra.tools.history.Clients;
import zabra.tools.history.LostEphemerals.Owner;

/** Names the clients that have lost ephemerals, and so must register again. */
record OwnerList(List<Owner> owners, Map<Long, List<SessionRecord>> clients) {
    static final OwnerList NOBODY = new OwnerList(List.of(), Map.of());

    private static final int LINES_MAX = 20;

    /** The files know only the clients of their own server, so it asks the members for the rest. */
    static OwnerList of(List<Owner> owners, Clients recorded, Connections connections)
            throws InterruptedException {
        Map<Long, List<SessionRecord>> clients = new HashMap<>();
        owners.forEach(owner -> clients.put(owner.session(), recorded.of(owner.session())));
        if (clients.containsValue(List.of())) {
            for (Located<ListedSession> each : listSessions(connections)) {
                long session = SessionQuery.id(each.row().client().session());
                if (!each.row().client().address().isEmpty()) {
                    clients.replace(session, List.of(), List.of(record(session, each.row())));
                }
            }
        }
        return new OwnerList(owners, clients);
    }

    /** Empty for ZooKeeper, and for a user who is no administrator. */
    private static List<Located<ListedSession>> listSessions(Connections connections)
            throws InterruptedException {
        try {
            return connections
                    .administer(servers -> new Sessions(servers).list(false, ""))
                    .report()
                    .sessions();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static SessionRecord record(long session, ListedSession listed) {
        return new SessionRecord(
                session,
                Instant.ofEpochMilli(listed.connectedSince().orElse(0L)),
                listed.client().address(),
                listed.client().identities().stream()
                        .filter(identity -> !identity.startsWith("ip:"))
                        .toList());
    }

    void say(boolean verbose, Report report) {
        if (owners.isEmpty()) {
            return;
        }
        report.say(
                "These clients have lost ephemerals. Restart them, so that they register again:");
        int shown = verbose ? owners.size() : Math.min(LINES_MAX, owners.size());
        for (Owner owner : owners.subList(0, shown)) {
            report.say(
                    "  %s: %s%s"
                            .formatted(
                                    Change.who(owner.session(), clients.get(owner.session())),
                                    owner.path(),
                                    owner.count() == 1
                                            ? ""
                                            : " and " + (owner.count() - 1) + " more"));
        }
        if (shown < owners.size()) {
            report.say("  and " + (owners.size() - shown) + " more clients (see --verbose)");
        }
    }

    List<JsonObject> json() {
        return owners.stream()
                .map(owner ->
                        new JsonObject()
                                .put("session", Zxid.toString(owner.session()))
                                .put("count", owner.count())
                                .put("path", owner.path())
                                .put(
                                        "clients",
                                        clients.get(owner.session()).stream()
                                                .map(SessionRecord::json)
                                                .toList()))
                .toList();
    }
}
