package zabra.server.load;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import zabra.json.JsonObject;
import zabra.peer.Peer;
import zabra.peer.connection.ClientConnection;
import zabra.peer.load.ClientInfo;
import zabra.server.reports.SessionQuery;

/**
 * One page of the sessions that this server knows, in the order of their ids. It has details of
 * those that are connected here.
 */
record SessionPage(Peer peer, SessionControl sessions) {
    /** Even in three bytes for each character, a page fits into a client's default buffer. */
    private static final int CHARACTERS_MAX = 300_000;

    JsonObject json(SessionQuery query) {
        Map<Long, ClientConnection> connections = sessions.connections();
        List<Long> replicated = peer.readTree(tree -> new ArrayList<>(tree.sessions().keySet()));
        Iterator<Long> ids =
                Stream.concat(
                                connections.keySet().stream(),
                                replicated.stream().filter(id -> !connections.containsKey(id)))
                        .filter(id -> Long.compareUnsigned(id, query.after()) > 0)
                        .sorted(Long::compareUnsigned)
                        .iterator();
        List<JsonObject> rows = new ArrayList<>();
        int characters = 0;
        boolean more = false;
        while (ids.hasNext() && !more) {
            long id = ids.next();
            ClientConnection connection = connections.get(id);
            ClientInfo client =
                    connection == null ? ClientInfo.unknown(id) : sessions.info(connection);
            if (query.matches(client)) {
                JsonObject row = row(client, connection);
                characters += row.toString().length();
                more = rows.size() == query.rows() || characters > CHARACTERS_MAX;
                if (!more) {
                    rows.add(row);
                }
            }
        }
        return new JsonObject().put("sessions", rows).put("more", more);
    }

    private JsonObject row(ClientInfo client, ClientConnection connection) {
        long id = client.sessionId();
        JsonObject row = ReportJson.client(client).put("connected", connection != null);
        peer.readTree(tree ->
                row.put("timeoutMillis", tree.sessions().get(id))
                        .put("ephemeralCount", tree.ephemeralCount(id)));
        return connection == null
                ? row
                : row.put("timeoutMillis", connection.session().timeoutMillis())
                        .put("connectedSince", connection.stats().establishedMillis());
    }
}
