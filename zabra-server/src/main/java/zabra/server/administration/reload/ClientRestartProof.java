package zabra.server.administration.reload;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import zabra.network.client.ClientListener;
import zabra.network.client.ClientPortOptions;
import zabra.network.client.RecentClients.Client;
import zabra.network.tls.Certificates;
import zabra.network.tls.TlsContext;
import zabra.network.tls.TlsException;
import zabra.network.tls.TlsOptions;
import zabra.server.config.ServerConfig;
import zabra.server.selfcheck.forecast.ChangeProofs;
import zabra.server.selfcheck.forecast.ChangeProofs.Doubt;
import zabra.server.serving.start.StartInputs;
import zabra.storage.FailureText;

/**
 * Finds out whether this server would admit its old clients after a restart. Ports, users and
 * certificates must admit everybody whom they admit now, because a client of another member may
 * come later. For required TLS and a required login, the clients of the last ten minutes decide, as
 * in a reload. For the limits, the open connections decide.
 */
public record ClientRestartProof(ClientShutOut clients, Certificates certificates)
        implements ChangeProofs.Prover {

    @Override
    public List<Doubt> doubts(StartInputs running, StartInputs next) {
        ServerConfig before = running.config();
        ServerConfig after = next.config();
        if (next.logins().admitsNobody(after.auth())) {
            return List.of(new Doubt("it would require a SASL login, and have no users", true));
        }
        List<String> found = new ArrayList<>(ports(before, after));
        found.addAll(sessions(before, after));
        found.addAll(limits(before, after));
        if (running.logins()
                .clients()
                .filter(users -> users.losesUsersWith(next.logins().clients()))
                .isPresent()) {
            found.add("a user of its clients would be gone, or have another password");
        }
        if (before.tls().clients().isPresent() && after.tls().clients().isPresent()) {
            handshake(before.tls().clients().get(), after.tls().clients().get())
                    .ifPresent(found::add);
        }
        return found.stream().map(Doubt::of).toList();
    }

    /** A change of the members may have moved the ports since the start. */
    private List<String> ports(ServerConfig before, ServerConfig after) {
        ClientListener listener = clients.listener();
        List<String> found = new ArrayList<>();
        boolean keepsSecurePort =
                stays(listener.securePort(), before.tls().securePort(), after.tls().securePort());
        if (before.tls().securePort().isListening() && !keepsSecurePort) {
            found.add("its clients may not find its port for TLS");
        }
        boolean onlyEndsPlainText =
                keepsSecurePort
                        && !after.clientPort().isListening()
                        && !before.tls().clientPort().takesTls();
        if (before.clientPort().isListening()
                && !stays(listener.port(), before.clientPort(), after.clientPort())
                && !onlyEndsPlainText) {
            found.add("its clients may not find its port");
        }
        return found;
    }

    private static boolean stays(int open, ClientPortOptions before, ClientPortOptions after) {
        return after.isListening()
                && (after.port() == open || after.port() == before.port())
                && (after.host().equals(before.host()) || after.isOnAllAddresses());
    }

    private List<String> sessions(ServerConfig before, ServerConfig after) {
        Set<Client> seen = clients.seen().keySet();
        boolean endsTls =
                before.tls().clientPort().takesTls() && !after.tls().clientPort().takesTls();
        return seen.stream()
                .filter(client -> client.asked().isEmpty())
                .flatMap(client ->
                        (endsTls && client.secure()
                                        ? Optional.of("with TLS")
                                        : ClientShutOut.newLack(client, before, after)
                                                .map("without "::concat))
                                .stream())
                .distinct()
                .sorted()
                .map(how -> "it would refuse clients that have lately connected " + how)
                .toList();
    }

    private List<String> limits(ServerConfig before, ServerConfig after) {
        Collection<Integer> open = clients.listener().connectionsByAddress().values();
        List<String> found = new ArrayList<>();
        if (isTooLow(
                        before.connections().perClientMax(),
                        after.connections().perClientMax(),
                        open.stream().mapToInt(count -> count).max().orElse(0))
                || isTooLow(
                        before.connections().totalMax(),
                        after.connections().totalMax(),
                        open.stream().mapToInt(count -> count).sum())) {
            found.add("it would take fewer connections than it has now");
        }
        if (after.sessions().timeoutMillisMax() < before.sessions().timeoutMillisMax()) {
            found.add("its clients may get shorter sessions than they ask for");
        }
        return found;
    }

    private static boolean isTooLow(int before, int after, int open) {
        return after != before && after > 0 && after < open;
    }

    private Optional<String> handshake(TlsOptions before, TlsOptions after) {
        try {
            return before.equals(after)
                    ? Optional.empty()
                    : TlsContext.read(after).stricterThan(certificates.of(before).get());
        } catch (TlsException e) {
            return Optional.of(FailureText.of(e));
        }
    }
}
