package zabra.server.ensemble;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.client.ClientListener;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.EnsembleConfig;
import zabra.server.ports.ClientPorts;

/** Moves the ports of this server when a change of the membership gives it other addresses. */
public final class PortRebinder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PortRebinder.class);
    private static final long PAUSE_NANOS = 1_000_000_000;

    private final long sid;

    /** Whether the client address only says how clients reach this server. */
    private final boolean advertised;

    private final EnsembleMember member;
    private final ClientPorts ports;
    private final ClientListener listener;
    private volatile Member present;
    private volatile boolean closed;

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
        Member before = present;
        present = next;
        Thread.ofPlatform().name("moving ports").daemon().start(() -> move(before, next));
    }

    private synchronized void move(Member before, Member next) {
        if (!next.endpoints().equals(before.endpoints())) {
            member.move(next);
        }
        Optional<PeerAddress> client = next.client();
        if (!advertised && client.isPresent() && !client.equals(before.client())) {
            boolean told = false;
            while (!closed && next.equals(present) && !tryMove(client.get(), told)) {
                told = true;
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private boolean tryMove(PeerAddress client, boolean told) {
        try {
            ports.move(listener, client);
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
