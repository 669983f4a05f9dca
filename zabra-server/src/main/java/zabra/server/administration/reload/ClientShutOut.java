package zabra.server.administration.reload;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.network.client.ClientListener;
import zabra.network.client.RecentClients.Client;
import zabra.network.threads.Work;
import zabra.peer.connection.ClientConnection;
import zabra.protocol.text.DurationText;
import zabra.server.config.AuthConfig;
import zabra.server.config.ServerConfig;
import zabra.server.serving.ports.HttpPorts;

/** Finds the clients that stricter settings refuse, and disconnects them. Thread-safe. */
public record ClientShutOut(
        ClientListener listener, HttpPorts pages, Supplier<ServerConfig> present) {
    private static final int LINES_MAX = 100;

    /** A client gets this long for the replies to its last requests. */
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS, Work.BACKGROUND);

    /** The connected and the recent clients, each with what it has done. */
    Map<Client, String> seen() {
        Map<Client, String> seen = new HashMap<>();
        listener.recent()
                .ages()
                .forEach((client, seconds) -> seen.put(client, ago(client, seconds)));
        listener.connections().stream()
                .filter(each -> each.sessionId() != 0 && !each.isLocal())
                .collect(Collectors.groupingBy(Client::of, Collectors.counting()))
                .forEach((client, count) ->
                        seen.put(
                                client,
                                count == 1 ? "has 1 session" : "has " + count + " sessions"));
        return seen;
    }

    /** One line for each address that {@code after} refuses and {@code before} admits. */
    List<String> list(ServerConfig before, ServerConfig after) {
        Set<String> lines = new TreeSet<>();
        seen().forEach((client, use) ->
                newLack(client, before, after)
                        .ifPresent(what -> lines.add(line(client, use, what))));
        if (before.tls().pages().takesPlain() && !after.tls().pages().takesPlain()) {
            pages.plainReaders()
                    .ages()
                    .forEach((client, seconds) ->
                            lines.add(line(client, ago(client, seconds), "TLS")));
        }
        int max = after.connections().totalMax();
        long connected = listener.connections().stream().filter(each -> !each.isLocal()).count();
        if (max != before.connections().totalMax() && max > 0 && max < connected) {
            lines.add(
                    connected
                            + " clients are connected, so maxCnxns="
                            + max
                            + " will refuse each client that connects again.");
        }
        List<String> shown = new ArrayList<>(lines.stream().limit(LINES_MAX).toList());
        if (lines.size() > LINES_MAX) {
            shown.add((lines.size() - LINES_MAX) + " more clients will be refused.");
        }
        return shown;
    }

    private static String ago(Client client, long seconds) {
        return (client.asked().isEmpty() ? "had a session " : "asked " + client.asked() + " ")
                + DurationText.words(seconds * 1000)
                + " ago";
    }

    private static String line(Client client, String use, String lack) {
        return client.host() + " " + use + " without " + lack + ", and will be refused.";
    }

    /** What the client lacks with {@code after}, if {@code before} admits the client. */
    static Optional<String> newLack(Client client, ServerConfig before, ServerConfig after) {
        return lack(client, after).filter(_ -> lack(client, before).isEmpty());
    }

    static Optional<String> lack(Client client, ServerConfig config) {
        if (!client.secure()
                && !(config.clientPort().isListening() && config.tls().clientPort().takesPlain())) {
            return Optional.of("TLS");
        }
        AuthConfig auth = config.auth();
        return client.asked().isEmpty()
                        && auth.enforceEnabled()
                        && Collections.disjoint(client.schemes(), auth.enforceSchemes())
                ? Optional.of("a login")
                : Optional.empty();
    }

    /**
     * Disconnects plain clients. A client without a required login is refused at its next request
     * or ping.
     */
    void disconnect() {
        outdated().forEach(listener::finish);
        LATER.execute(() ->
                outdated()
                        .forEach(each -> listener.onLane(each, ClientConnection::closeConnection)));
    }

    private Stream<ClientConnection> outdated() {
        boolean needsTls = !present.get().tls().clientPort().takesPlain();
        return listener.connections().stream()
                .filter(each -> needsTls && !each.stats().isSecure() && !each.isLocal());
    }
}
