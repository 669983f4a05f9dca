package zabra.server.serving.ensemble;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.client.ClientListener;
import zabra.network.threads.Work;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.EnsembleConfig;
import zabra.server.run.Loggers;
import zabra.server.serving.ports.ClientPorts;

/** Moves the ports of this server when a change of the membership gives it other addresses. */
public final class PortRebinder implements AutoCloseable {
    private static final Logger LOG = Loggers.of(PortRebinder.class);
    private static final long PAUSE_NANOS = 1_000_000_000;

    private final long sid;

    /** Whether the client address only says how clients reach this server. */
    private final boolean advertised;

    private final EnsembleMember member;
    private final ClientPorts ports;
    private final ClientListener listener;
    private volatile Member present;
    private volatile boolean closed;

    /** The line for which the ports were moved last. Guarded by this. */
    private Member applied;

    /**
     * @param config with the membership in force
     */
    public PortRebinder(
            EnsembleConfig config,
            EnsembleMember member,
            ClientPorts ports,
            ClientListener listener) {
        this.sid = config.sid();
        this.advertised = config.advertised();
        this.present = config.present();
        this.applied = present;
        this.member = member;
        this.ports = ports;
        this.listener = listener;
    }

    /** Applies a new membership in the background. Any thread. */
    public void changed(Membership now) {
        Member next = now.members().get(sid);
        if (next == null || next.equals(present)) {
            return;
        }
        present = next;
        Work.BACKGROUND.execute(this::move);
    }

    private synchronized void move() {
        Member before = applied;
        Member next = present;
        applied = next;
        if (!next.endpoints().equals(before.endpoints())) {
            member.move(next);
        }
        if (advertised || !next.hasClientAddress()) {
            return;
        }
        boolean plainDone = false;
        boolean secureDone = false;
        for (boolean told = false; !closed; told = true) {
            plainDone = plainDone || tryMove(false, before.client(), next.client(), told);
            secureDone =
                    secureDone || tryMove(true, before.secureClient(), next.secureClient(), told);
            if ((plainDone && secureDone) || !next.equals(present)) {
                return;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private boolean tryMove(
            boolean secure,
            Optional<PeerAddress> before,
            Optional<PeerAddress> next,
            boolean told) {
        if (next.isEmpty()) {
            before.ifPresent(_ -> listener.unbind(secure));
            return true;
        }
        PeerAddress client = next.get();
        int bound = secure ? listener.securePort() : listener.port();
        boolean sameHost = before.isEmpty() ? client.isWildcard() : before.equals(next);
        if (client.port() == 0 || (sameHost && client.port() == bound)) {
            return true;
        }
        try {
            ports.move(listener, secure, client);
            return true;
        } catch (IOException e) {
            if (!told) {
                LOG.error(
                        "The members of the ensemble were changed, and new clients should reach"
                                + " this server at {}. But: {}. Stop what listens there, or change"
                                + " the address again. Trying again every second",
                        client,
                        e.getMessage());
            }
            return false;
        }
    }

    /** Stops retrying. */
    @Override
    public void close() {
        closed = true;
    }
}
