package zabra.server.serving.ensemble;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import zabra.network.client.ClientListener;
import zabra.network.timer.PeriodicTask;
import zabra.peer.Peer;
import zabra.peer.connection.ClientConnection;
import zabra.peer.ensemble.LiveMembership;
import zabra.peer.port.Clock;
import zabra.server.run.Loggers;

/**
 * Disconnects the clients that {@link RebalancePolicy} says should move, once a second: always, or
 * after an operator has asked for it, until no more have to move.
 */
public final class ClientRebalancer implements AutoCloseable {
    private static final Logger LOG = Loggers.of(ClientRebalancer.class);

    private final RebalancePolicy spread = new RebalancePolicy();
    private final ClientListener listener;
    private final Peer peer;
    private final LiveMembership members;
    private final Clock clock;
    private final boolean always;
    private volatile boolean asked;
    private int movedSoFar;
    private final PeriodicTask timer = new PeriodicTask("client spread");
    private final AtomicBoolean timerRuns = new AtomicBoolean();

    /**
     * @param always whether it runs without a request
     */
    public ClientRebalancer(
            ClientListener listener,
            Peer peer,
            LiveMembership members,
            Clock clock,
            boolean always) {
        this.listener = listener;
        this.peer = peer;
        this.members = members;
        this.clock = clock;
        this.always = always;
    }

    public void start() {
        if (always) {
            startTimer();
        }
    }

    private void startTimer() {
        if (timerRuns.compareAndSet(false, true)) {
            timer.start(Duration.ofSeconds(1), this::work);
        }
    }

    /** Requests rebalancing. Returns this server's client count and its fair share. */
    public Map<String, Integer> ask() {
        asked = true;
        startTimer();
        return Map.of("clients", movable().size(), "share", sessions() / Math.max(1, servers()));
    }

    /** Connections with global sessions. A local session would be lost. */
    private List<ClientConnection> movable() {
        return peer.readTree(tree -> {
            Map<Long, Integer> known = tree.sessions();
            return listener.connections().stream()
                    .filter(one -> known.containsKey(one.sessionId()))
                    .toList();
        });
    }

    private void work() {
        if (!always && !asked) {
            return;
        }
        long now = clock.monotonicMillis();
        List<ClientConnection> clients = movable();
        int own = clients.size();
        int due = spread.due(now, peer.view().serving(), own, sessions(), servers(), asked);
        int moved = 0;
        for (ClientConnection connection : clients) {
            if (moved == due) {
                break;
            }
            if (spread.move(connection.sessionId(), now)) {
                listener.finish(connection);
                moved++;
            }
        }
        if (moved > 0) {
            if (movedSoFar == 0) {
                LOG.info("Clients move to other servers, which have fewer than the {} here", own);
            }
            movedSoFar += moved;
            return;
        }
        asked = false;
        if (movedSoFar > 0) {
            LOG.info(
                    "Disconnected {} clients to spread them; {} are connected here now",
                    movedSoFar,
                    own);
            movedSoFar = 0;
        }
    }

    private int servers() {
        return members.current().members().size();
    }

    private int sessions() {
        return peer.readTree(tree -> tree.sessions().size());
    }

    @Override
    public void close() {
        timer.close();
    }
}
