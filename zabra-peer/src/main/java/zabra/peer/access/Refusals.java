package zabra.peer.access;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The requests that one set of rules has refused, or would have. A flood from one client takes no
 * other client's place. Thread-safe.
 */
public final class Refusals {
    /** Stands for a client's further paths. */
    public static final String OTHER_PATHS = "(other paths)";

    /** The action of a watch event. */
    public static final String EVENT = "event";

    private static final int ROWS_MAX = 2_000;
    private static final int CLIENT_ROWS_MAX = 50;
    private static final long LOG_PAUSE_MILLIS = 60_000;

    /**
     * Equal refusals of one client. The texts are printable and short.
     *
     * @param action a {@link Need#word}
     * @param last milliseconds since 1970
     */
    public record Row(
            String client, String action, String path, String rule, long count, long last) {
        public Row plus(Row more) {
            return new Row(
                    client, action, path, rule, count + more.count, Math.max(last, more.last));
        }
    }

    /**
     * @param dropped refusals of clients for which the list had no more room
     */
    public record Report(List<Row> rows, long dropped) {}

    private static final class Client {
        final Map<List<String>, Row> rows = new LinkedHashMap<>();
        long logAfterMillis = Long.MIN_VALUE;
    }

    /** The client that was refused last stands at the end. */
    private final LinkedHashMap<String, Client> clients = new LinkedHashMap<>(16, 0.75f, true);

    private int rowCount;
    private long dropped;

    /**
     * Counts one refusal.
     *
     * @return whether to log it: once a minute for each client
     */
    synchronized boolean add(
            String name, String action, String path, Supplier<String> rule, long nowMillis) {
        Client client = clients.computeIfAbsent(name, _ -> new Client());
        Row old = client.rows.get(List.of(action, path));
        String why =
                old != null ? old.rule : client.rows.size() < CLIENT_ROWS_MAX ? rule.get() : "";
        add(client, new Row(name, action, path, why, 1, nowMillis));
        if (nowMillis < client.logAfterMillis) {
            return false;
        }
        client.logAfterMillis = nowMillis + LOG_PAUSE_MILLIS;
        return true;
    }

    private void add(Client client, Row row) {
        List<String> key = List.of(row.action, row.path);
        boolean fits = client.rows.size() < CLIENT_ROWS_MAX || client.rows.containsKey(key);
        rowCount -= client.rows.size();
        if (fits && !row.path.equals(OTHER_PATHS)) {
            client.rows.merge(key, row, Row::plus);
        } else {
            Row other = new Row(row.client, "", OTHER_PATHS, "", row.count, row.last);
            client.rows.merge(List.of(), other, Row::plus);
        }
        rowCount += client.rows.size();
        while (rowCount > ROWS_MAX) {
            Client oldest = clients.pollFirstEntry().getValue();
            rowCount -= oldest.rows.size();
            dropped += oldest.rows.values().stream().mapToLong(Row::count).sum();
        }
    }

    /** Adds what an earlier process has counted. */
    public synchronized void addAll(Report earlier) {
        dropped += earlier.dropped;
        earlier.rows.forEach(
                row -> add(clients.computeIfAbsent(row.client, _ -> new Client()), row));
    }

    public synchronized Report report() {
        List<Row> rows = new ArrayList<>();
        clients.values().forEach(client -> rows.addAll(client.rows.values()));
        return new Report(rows, dropped);
    }
}
