package zabra.peer.load;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/** Records why recent sessions ended. Thread-safe. */
public final class EndedSessions {
    /** Other servers take an end by an operator or a limit for an expiry. */
    public enum Reason {
        CLOSED,
        EXPIRED,
        OPERATOR,
        LIMIT
    }

    /**
     * One ended session. Times are in milliseconds since the epoch.
     *
     * @param lastConnected when this server last had its client; 0 if that is not known
     */
    public record Entry(
            long time, ClientInfo client, Reason reason, String detail, long lastConnected) {}

    private static final int NOTES_MAX = 500;

    /** The last thing that happened to the connections of sessions that are still open. */
    private final LinkedHashMap<Long, Entry> notes = new LinkedHashMap<>();

    /** Ordinary ends are frequent, and must not displace the others. */
    private final RecentList<Entry> closed = new RecentList<>(20);

    private final RecentList<Entry> others = new RecentList<>(100);

    /** Notes why a connection ends, and the reason to give if its session ends next. */
    public synchronized void note(long time, ClientInfo client, Reason reason, String detail) {
        notes.putLast(client.sessionId(), new Entry(time, client, reason, detail, time));
        if (notes.size() > NOTES_MAX) {
            notes.pollFirstEntry();
        }
    }

    /**
     * A session has ended.
     *
     * @param connected its client, if that is connected to this server; otherwise null
     * @param byClient whether its client asked for that
     */
    public synchronized void add(
            long time, long sessionId, ClientInfo connected, boolean byClient) {
        Entry note = notes.remove(sessionId);
        ClientInfo client =
                connected != null
                        ? connected
                        : note != null ? note.client() : ClientInfo.unknown(sessionId);
        long lastConnected = connected != null ? time : note != null ? note.time() : 0;
        if (byClient) {
            // The console closes its sessions, which have the port 0, whenever a user pauses.
            if (!client.address().isEmpty() && !client.address().endsWith(":0")) {
                closed.add(
                        new Entry(
                                time,
                                client,
                                Reason.CLOSED,
                                "the client closed it",
                                lastConnected));
            }
        } else if (note != null && note.reason() != Reason.EXPIRED) {
            others.add(new Entry(time, client, note.reason(), note.detail(), lastConnected));
        } else {
            String detail =
                    connected != null
                            ? "the connection was open, but the client was silent"
                            : note != null
                                    ? note.detail()
                                            + " "
                                            + Math.max(0, time - note.time()) / 1000
                                            + " s earlier"
                                    : "the client was not connected to this server";
            others.add(new Entry(time, client, Reason.EXPIRED, detail, lastConnected));
        }
    }

    /** Newest first. */
    public List<Entry> entries() {
        return Stream.concat(others.entries().stream(), closed.entries().stream())
                .sorted(Comparator.comparingLong(Entry::time).reversed())
                .toList();
    }
}
