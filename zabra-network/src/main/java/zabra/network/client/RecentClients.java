package zabra.network.client;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import zabra.peer.connection.ClientConnection;
import zabra.protocol.Id;

/**
 * Remembers who has connected in the last ten minutes, because a job or a monitor is seldom
 * connected when an operator looks. Thread-safe.
 */
public final class RecentClients {
    private static final int CLIENTS_MAX = 1_000;
    private static final long SECONDS_MAX = 600;

    /**
     * The connections of one kind from one address.
     *
     * @param asked the word or the port that a monitor has asked; empty for a session
     * @param schemes of the session's identities
     */
    public record Client(String host, String asked, boolean secure, Set<String> schemes) {
        public static Client of(ClientConnection connection) {
            String address = connection.remoteAddress();
            return new Client(
                    address.substring(address.indexOf('/') + 1, address.lastIndexOf(':')),
                    "",
                    connection.stats().isSecure(),
                    connection.identities().stream().map(Id::scheme).collect(Collectors.toSet()));
        }

        /** A monitor that has asked in plain text. */
        public static Client monitor(String host, String asked) {
            return new Client(host, asked, false, Set.of());
        }
    }

    private final LinkedHashMap<Client, Long> lastNanos = new LinkedHashMap<>();

    public synchronized void add(Client client) {
        lastNanos.putLast(client, System.nanoTime());
        if (lastNanos.size() > CLIENTS_MAX) {
            lastNanos.pollFirstEntry();
        }
    }

    /** The seconds since each client was last seen. */
    public synchronized Map<Client, Long> ages() {
        long now = System.nanoTime();
        Map<Client, Long> ages = new LinkedHashMap<>(lastNanos);
        ages.replaceAll((_, nanos) -> TimeUnit.NANOSECONDS.toSeconds(now - nanos));
        ages.values().removeIf(seconds -> seconds > SECONDS_MAX);
        return ages;
    }
}
