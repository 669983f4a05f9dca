package zabra.server.selfcheck.capacity;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import zabra.network.client.ClientListener;
import zabra.network.client.Credentials;
import zabra.network.tls.Certificates;
import zabra.network.tls.ShownCertificate;
import zabra.peer.connection.ClientConnection;
import zabra.tree.acl.ClientCertificate;

/**
 * Knows the connected clients that could not connect again, now or soon. A measurement looks only
 * at the clients that it names. Thread-safe.
 */
public final class ClientCapacity implements ClientListener.Observer {
    /**
     * @param warning when the warning of the certificate begins
     * @param number tells connections with the same time apart
     */
    private record Place(Instant warning, long number) {}

    private record Certified(ClientConnection connection, X509Certificate certificate) {}

    private final ClientListener listener;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<ClientConnection, Place> places = new ConcurrentHashMap<>();
    private final Map<Place, Certified> byWarning =
            new ConcurrentSkipListMap<>(
                    Comparator.comparing(Place::warning).thenComparingLong(Place::number));
    private final Map<ClientConnection, Supplier<Optional<String>>> refused =
            new ConcurrentHashMap<>();

    ClientCapacity(ClientListener listener) {
        this.listener = listener;
    }

    @Override
    public void opened(ClientConnection connection) {
        ClientListener.credentials(connection)
                .flatMap(Credentials::certificate)
                .ifPresent(shown -> {
                    if (!CertificateCapacity.isShortLived(shown.certificate())) {
                        watch(connection, shown.firstToEnd());
                    }
                    setRefused(connection, () -> authorityProblem(shown));
                });
    }

    @Override
    public void usedOldPassword(ClientConnection connection) {
        setRefused(
                connection,
                () ->
                        ClientListener.credentials(connection)
                                .flatMap(used ->
                                        used.certificate()
                                                .flatMap(ClientCapacity::authorityProblem)
                                                .or(() -> oldPassword(used))));
    }

    /** A reason for {@link #setRefused}, if the client has logged in with an old password. */
    public Optional<String> oldPassword(Credentials used) {
        return used.logins().stream()
                .filter(listener::hasOldPassword)
                .findFirst()
                .map(login -> "which has used the old password of " + login.user());
    }

    private void watch(ClientConnection connection, X509Certificate certificate) {
        Place place =
                new Place(CertificateCapacity.warningTime(certificate), numbers.incrementAndGet());
        places.put(connection, place);
        byWarning.put(place, new Certified(connection, certificate));
    }

    @Override
    public void closed(ClientConnection connection) {
        Place place = places.remove(connection);
        if (place != null) {
            byWarning.remove(place);
        }
        refused.remove(connection);
    }

    /**
     * @param reason completes "The session 0x1a at /10.0.0.7:40112, "; empty if the client could
     *     connect again. Each measurement asks again, because a login may have been under way
     */
    public void setRefused(ClientConnection connection, Supplier<Optional<String>> reason) {
        if (reason.get().isEmpty()) {
            refused.remove(connection);
            return;
        }
        refused.put(connection, reason);
        // The connection may have closed since the caller has seen it.
        if (!listener.connections().contains(connection)) {
            refused.remove(connection);
        }
    }

    /** A reason for {@link #setRefused}, if the certificate is not from a good authority. */
    public static Optional<String> authorityProblem(ShownCertificate shown) {
        if (shown.isTrusted() && !shown.hasServersOldAuthority()) {
            return Optional.empty();
        }
        return Optional.of(
                "whose certificate "
                        + ClientCertificate.of(shown.certificate()).subject()
                        + (shown.isTrusted()
                                ? " is from the old authority"
                                : " has an authority that is no longer trusted"));
    }

    /** The clients with a warning, or else the client whose warning comes next. */
    List<Usage> measure(Instant now) {
        List<Usage> all = new ArrayList<>();
        for (Map.Entry<Place, Certified> each : byWarning.entrySet()) {
            if (all.size() == Usage.CLIENTS_LISTED_MAX
                    || (!all.isEmpty() && each.getKey().warning.isAfter(now))) {
                break;
            }
            Certified client = each.getValue();
            if (client.connection.sessionId() != 0) {
                all.add(
                        CertificateCapacity.measure(
                                CapacityKind.CLIENT_CERTIFICATE,
                                Certificates.describe(client.certificate)
                                        + ", of "
                                        + session(client.connection),
                                client.certificate,
                                now));
            }
        }
        refused.entrySet().stream()
                .filter(each -> each.getKey().sessionId() != 0)
                .flatMap(each -> refusal(each.getKey(), each.getValue()).stream())
                .limit(Usage.CLIENTS_LISTED_MAX)
                .forEach(all::add);
        return all;
    }

    private Optional<Usage> refusal(
            ClientConnection connection, Supplier<Optional<String>> reason) {
        Optional<String> now = reason.get();
        if (now.isEmpty()) {
            refused.remove(connection, reason);
        }
        return now.map(why ->
                new Usage(CapacityKind.CLIENT_REFUSED, session(connection) + ", " + why, 1, 1));
    }

    private static String session(ClientConnection connection) {
        return "session "
                + Usage.session(connection.sessionId())
                + " at "
                + connection.remoteAddress();
    }
}
