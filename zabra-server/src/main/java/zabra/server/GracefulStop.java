package zabra.server;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.client.ClientListener;
import zabra.peer.Peer;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.run.Fatal;
import zabra.server.selfcheck.verdict.MemberProbes;
import zabra.server.serving.ports.HttpPorts;
import zabra.server.serving.scaling.VoterScaling;

/**
 * The steps that let a server stop without a failover and without losing replies. A failed server
 * skips them.
 */
final class GracefulStop {
    private static final Logger LOG = LoggerFactory.getLogger(GracefulStop.class);

    /** The time that clients have to get their last answers. */
    private static final int FINISH_MILLIS_MAX = 2_000;

    /** The minimum timeout for the leader to remove a server whose pod is deleted. */
    private static final int REMOVAL_SECONDS = 30;

    /** The interval between readiness checks of the other voters. */
    private static final int STOP_WAIT_PAUSE_MILLIS = 500;

    private final ServerConfig config;
    private final Fatal fatal;

    GracefulStop(ServerConfig config, Fatal fatal) {
        this.config = config;
        this.fatal = fatal;
    }

    /** Hands leadership over, closes the client ports, and answers the requests in flight. */
    void handOverAndDrain(Peer peer, ClientListener listener) throws InterruptedException {
        boolean orderly = !fatal.isEnding();
        if (orderly) {
            await(peer.resign());
        }
        listener.stop();
        if (orderly) {
            int timeout = peer.isServing() ? config.sessions().tickMillis() : 0;
            if (!listener.finish(Math.min(timeout, FINISH_MILLIS_MAX))) {
                LOG.info("Stopping before all requests are answered, because they took too long");
            }
            await(peer.leave());
        }
    }

    /** Serves until the other voters can continue without this one. */
    void awaitOtherVoters(Optional<VoterScaling> scaling, HttpPorts pages, MemberProbes members) {
        EnsembleConfig ensemble = config.ensemble().orElse(null);
        if (ensemble == null || ensemble.observer() || fatal.isEnding()) {
            return;
        }
        int seconds = ensemble.stopWaitSeconds();
        scaling.ifPresent(
                voters -> voters.awaitRemoval(pauses(Math.max(REMOVAL_SECONDS, seconds))));
        if (seconds > 0) {
            pages.awaitOtherVoters(ensemble, () -> members.judge().servers(), pauses(seconds));
        }
    }

    /** Each call pauses briefly, and returns false after the timeout or a fatal error. */
    private BooleanSupplier pauses(int seconds) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        return () -> !mustEnd(STOP_WAIT_PAUSE_MILLIS) && System.nanoTime() < end;
    }

    /** Whether a fatal error has occurred, or occurs within this time. */
    private boolean mustEnd(int millis) {
        try {
            fatal.exitCode().get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the exit code failed", e);
        }
    }

    /** Waits at most a tick for a step of the leadership handover. */
    private void await(CompletableFuture<Void> step) throws InterruptedException {
        try {
            step.get(config.sessions().tickMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.info(
                    "Stopping without an orderly exit from the ensemble, because it took more than"
                            + " a tick. If this server leads, the others elect a new leader");
        } catch (ExecutionException e) {
            throw new IllegalStateException("resigning failed", e);
        }
    }
}
