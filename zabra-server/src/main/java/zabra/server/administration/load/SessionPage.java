package zabra.server.administration.load;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.admin.reports.Reports;
import zabra.admin.reports.Reports.ListedSession;
import zabra.admin.reports.SessionQuery;
import zabra.json.JsonRecords;
import zabra.peer.Peer;
import zabra.peer.connection.ClientConnection;
import zabra.peer.load.ClientInfo;

/**
 * One page of the sessions that this server knows, in the order of their ids. It has details of
 * those that are connected here.
 */
public record SessionPage(Peer peer, SessionControl sessions) {
    /** Even in three bytes for each character, a page fits into a client's default buffer. */
    private static final int CHARACTERS_MAX = 300_000;

    public Reports.SessionList report(SessionQuery query) {
        Map<Long, ClientConnection> connections = sessions.connections();
        List<Long> replicated = peer.readTree(tree -> new ArrayList<>(tree.sessions().keySet()));
        Iterator<Long> ids =
                Stream.concat(
                                connections.keySet().stream(),
                                replicated.stream().filter(id -> !connections.containsKey(id)))
                        .filter(id -> Long.compareUnsigned(id, query.after()) > 0)
                        .sorted(Long::compareUnsigned)
                        .iterator();
        List<ListedSession> rows = new ArrayList<>();
        int characters = 0;
        boolean more = false;
        while (ids.hasNext() && !more) {
            long id = ids.next();
            ClientInfo client = sessions.info(id, connections);
            if (query.matches(client)) {
                ListedSession row = row(client, connections.get(id));
                characters += JsonRecords.write(row).toString().length();
                more = rows.size() == query.rows() || characters > CHARACTERS_MAX;
                if (!more) {
                    rows.add(row);
                }
            }
        }
        return new Reports.SessionList(rows, more);
    }

    private ListedSession row(ClientInfo client, ClientConnection connection) {
        long id = client.sessionId();
        Optional<ClientConnection> own = Optional.ofNullable(connection);
        return new ListedSession(
                Reports.Client.of(client),
                own.isPresent(),
                own.map(each -> each.session().timeoutMillis())
                        .orElseGet(() -> peer.readTree(tree -> tree.sessions().get(id))),
                peer.readTree(tree -> tree.ephemeralCount(id)),
                own.map(each -> each.stats().establishedMillis()));
    }
}
