package zabra.server.administration.reload;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import zabra.network.client.ClientListener;
import zabra.network.client.Credentials;
import zabra.network.client.RecentClients;
import zabra.network.sasl.SaslProof;
import zabra.peer.connection.ClientConnection;
import zabra.protocol.Id;
import zabra.protocol.Printable;
import zabra.server.run.Loggers;
import zabra.server.selfcheck.capacity.ClientCapacity;
import zabra.server.serving.start.PresentSettings;
import zabra.server.serving.start.StartInputs;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.SanAuthProvider;
import zabra.tree.acl.X509AuthProvider;

/**
 * Compares what the connected clients have used to get in with what the server accepts now. It
 * looks at each connection, so it runs only after a change. Thread-safe.
 */
public final class ConnectedClients {
    private static final Logger LOG = Loggers.of(ConnectedClients.class);
    private static final int LINES_MAX = 100;
    private static final Set<String> CERTIFIED =
            Set.of(X509AuthProvider.SCHEME, SanAuthProvider.SCHEME);

    private final ClientListener listener;
    private final PresentSettings present;
    private final Privileges privileges;
    private final ClientCapacity forecast;

    public ConnectedClients(
            ClientListener listener,
            PresentSettings present,
            Privileges privileges,
            ClientCapacity forecast) {
        this.listener = listener;
        this.present = present;
        this.privileges = privileges;
        this.forecast = forecast;
    }

    Privileges privileges() {
        return privileges;
    }

    /**
     * Disconnects the clients whose privilege has lost its source, and tells the forecast which
     * others could not connect again.
     */
    public synchronized void review() {
        StartInputs now = present.inputs();
        for (ClientConnection connection : listener.connections()) {
            Optional<Credentials> used = ClientListener.credentials(connection);
            if (used.isEmpty()) {
                continue;
            }
            if (losesPrivilege(connection, used.get(), now)) {
                LOG.info(
                        "Disconnecting {}, whose right as an administrator has ended",
                        Printable.line(connection.remoteAddress()));
                listener.onLane(connection, ClientConnection::closeAfterReport);
            } else {
                forecast.setRefused(
                        connection,
                        () ->
                                ClientListener.credentials(connection)
                                        .flatMap(latest ->
                                                refusal(connection, latest, present.inputs())));
            }
        }
    }

    private boolean losesPrivilege(
            ClientConnection connection, Credentials used, StartInputs settings) {
        List<Id> identities = connection.identities();
        List<Id> lapsed =
                new ArrayList<>(
                        lapsedLogins(used, settings).stream().map(SaslProof::identity).toList());
        if (hasLostAuthority(used)) {
            identities.stream().filter(id -> CERTIFIED.contains(id.scheme())).forEach(lapsed::add);
        }
        return privileges.hasOutlived(settings.config(), identities, lapsed);
    }

    private static boolean hasLostAuthority(Credentials used) {
        return used.certificate().filter(shown -> !shown.isTrusted()).isPresent();
    }

    private static List<SaslProof> lapsedLogins(Credentials used, StartInputs settings) {
        return used.logins().stream()
                .filter(login ->
                        settings.logins()
                                .clients()
                                .filter(users -> users.accepts(login.user(), login.password()))
                                .isEmpty())
                .toList();
    }

    /** Completes "The session 0x1a at /10.0.0.7:40112, ". */
    private Optional<String> refusal(
            ClientConnection connection, Credentials used, StartInputs settings) {
        Optional<String> authority = used.certificate().flatMap(ClientCapacity::authorityProblem);
        // A client without a session has had no time to log in.
        if (authority.isPresent() || connection.sessionId() == 0) {
            return authority;
        }
        if (used.port() != listener.port() && used.port() != listener.securePort()) {
            return Optional.of("whose port " + used.port() + " has moved");
        }
        return lapsedLogins(used, settings).stream()
                .findFirst()
                .map(login -> "whose user " + login.user() + " is removed or has another password")
                .or(() ->
                        ClientShutOut.lack(RecentClients.Client.of(connection), settings.config())
                                .map(what -> "which lacks " + what))
                .or(() -> forecast.oldPassword(used));
    }

    /** A sentence for each connected user whose login a reload would end. */
    List<String> usersLeftBehind(StartInputs before, StartInputs after) {
        Map<String, List<Long>> staying = new TreeMap<>();
        Map<String, List<Long>> leaving = new TreeMap<>();
        for (ClientConnection connection : listener.connections()) {
            ClientListener.credentials(connection)
                    .ifPresent(used -> {
                        List<SaslProof> lapsed = new ArrayList<>(lapsedLogins(used, after));
                        lapsed.removeAll(lapsedLogins(used, before));
                        Stream.concat(
                                        lapsed.stream().map(SaslProof::user),
                                        lapsedSuperUser(connection, before, after).stream())
                                .forEach(user ->
                                        (losesPrivilege(connection, used, after)
                                                        ? leaving
                                                        : staying)
                                                .computeIfAbsent(user, _ -> new ArrayList<>())
                                                .add(connection.sessionId()));
                    });
        }
        List<String> lines = new ArrayList<>();
        leaving.forEach((user, sessions) ->
                lines.add(
                        connected(user, sessions)
                                + " That user is an administrator, so the reload disconnects the"
                                + " client."));
        staying.forEach((user, sessions) ->
                lines.add(
                        connected(user, sessions)
                                + " That client stays, but cannot connect again. To shut it out"
                                + " now, run zabra session disconnect."));
        return lines.stream().limit(LINES_MAX).toList();
    }

    /** The user of a {@code superDigest} that the client has used, and that {@code after} lacks. */
    private static Optional<String> lapsedSuperUser(
            ClientConnection connection, StartInputs before, StartInputs after) {
        String digest = before.config().auth().superDigest();
        return digest.equals(after.config().auth().superDigest())
                        || !connection
                                .identities()
                                .contains(new Id(DigestAuthProvider.SCHEME, digest))
                ? Optional.empty()
                : Optional.of(digest.substring(0, digest.indexOf(':')));
    }

    private static String connected(String user, List<Long> sessions) {
        return user
                + " is connected with the old login, in session 0x"
                + Long.toHexString(sessions.getFirst())
                + (sessions.size() > 1 ? " and " + (sessions.size() - 1) + " more." : ".");
    }
}
