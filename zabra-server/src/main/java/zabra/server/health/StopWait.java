package zabra.server.health;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Quorums;

/**
 * Keeps a voter serving after it was asked to stop, while the voters that stay lack a quorum
 * without it. A rolling update of Kubernetes stops the next server although another one is down;
 * here that server waits until the other one is back.
 *
 * <p>If all voters were asked to stop, nobody is left to be served, and all stop at once. If
 * several were asked and others stay, the one with the highest number stops first.
 */
public final class StopWait {
    private static final Logger LOG = LoggerFactory.getLogger(StopWait.class);

    /** No server is ready during an election. An election ends within this many checks. */
    static final int ELECTION_ROUNDS = 6;

    private final long self;
    private final Quorums quorums;
    private final Supplier<Map<Long, Readiness>> others;
    private final HealthPages pages;
    private int roundsWithoutReady;

    /**
     * @param self the number of this server, a voter
     * @param others the other voters' health pages
     * @param pages this server's health pages
     */
    public StopWait(long self, Membership membership, VoterPages others, HealthPages pages) {
        this(self, membership.quorums(), others::readiness, pages);
    }

    StopWait(long self, Quorums quorums, Supplier<Map<Long, Readiness>> others, HealthPages pages) {
        this.self = self;
        this.quorums = quorums;
        this.others = others;
        this.pages = pages;
    }

    /**
     * Returns when this server may stop, or has waited long enough; its pages then say that it
     * stops.
     *
     * @param pause waits a moment; false if the server has waited long enough
     */
    public void await(BooleanSupplier pause) {
        boolean logged = false;
        while (true) {
            pages.leaving();
            Map<Long, Readiness> seen = others.get();
            if (mayStop(seen)) {
                // Another voter may have been told meanwhile and count on this one. Each first says
                // that it stops and then asks again, so one of the two notices.
                pages.stopping();
                seen = others.get();
                if (mayStop(seen)) {
                    return;
                }
                pages.leaving();
            }
            if (!logged) {
                LOG.warn(
                        "Asked to stop, but the other voters are not a quorum without this server:"
                                + " {}. It keeps serving until they are",
                        seen);
                logged = true;
            }
            if (!pause.getAsBoolean()) {
                LOG.warn("Stopping, although the other voters are not a quorum: {}", seen);
                pages.stopping();
                return;
            }
        }
    }

    private boolean mayStop(Map<Long, Readiness> seen) {
        if (!quorums.containsQuorum(seen.keySet())) {
            return true; // As with two voters: no wait can help.
        }
        if (!seen.containsValue(Readiness.READY)) {
            roundsWithoutReady++;
            return !seen.containsValue(Readiness.IDLE) || roundsWithoutReady > ELECTION_ROUNDS;
        }
        roundsWithoutReady = 0;
        Set<Long> staying = new TreeSet<>();
        seen.forEach((sid, readiness) -> {
            if (readiness == Readiness.READY || (readiness == Readiness.LEAVING && sid < self)) {
                staying.add(sid);
            }
        });
        return quorums.containsQuorum(staying);
    }
}
