package zabra.server.views.health;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import zabra.admin.findings.Finding;
import zabra.admin.findings.StopRule;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.admin.survey.MemberStatus.Obstacle;
import zabra.admin.verdict.Judge;
import zabra.admin.verdict.StopVerdict;
import zabra.consensus.quorum.Membership;
import zabra.server.run.Loggers;

/**
 * Keeps a voter serving after it was asked to stop, while the {@link Judge} says that the stop
 * endangers the quorum. A rolling update of Kubernetes stops the next server although another one
 * is down; here that server waits until the other one is back. Other findings do not delay the
 * stop, because the stop has been ordered, and may be their cure.
 *
 * <p>If all voters were asked to stop, nobody is left to be served, and all stop at once. If
 * several were asked and others stay, the one with the highest number stops first.
 */
public final class StopWait {
    private static final Logger LOG = Loggers.of(StopWait.class);

    /** No server is ready during an election. An election ends within this many checks. */
    static final int ELECTION_ROUNDS = 6;

    /** The wait for late evidence ends after this many checks. */
    public static final int UNKNOWN_ROUNDS = 10;

    private final long self;
    private final Membership members;
    private final Supplier<Map<Long, Readiness>> others;
    private final Supplier<List<MemberStatus>> details;
    private final HealthPages pages;
    private int roundsWithoutReady;
    private int unknownRounds;

    /**
     * @param self the number of this server, a voter
     * @param others what the other voters' health pages say
     * @param details asks the members for their roles and their facts
     * @param pages this server's health pages
     */
    public StopWait(
            long self,
            Membership members,
            Supplier<Map<Long, Readiness>> others,
            Supplier<List<MemberStatus>> details,
            HealthPages pages) {
        this.self = self;
        this.members = members;
        this.others = others;
        this.details = details;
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
            List<MemberStatus> told = details.get();
            Optional<String> obstacle = obstacle(seen, told);
            if (obstacle.isEmpty()) {
                // Another voter may have been told meanwhile and count on this one. Each first says
                // that it stops and then asks again, so one of the two notices.
                pages.stopping();
                obstacle = obstacle(others.get(), told);
                if (obstacle.isEmpty()) {
                    return;
                }
                pages.leaving();
            }
            if (!logged) {
                LOG.warn(
                        "Asked to stop, but this server keeps serving while the quorum needs it."
                                + " {}",
                        obstacle.get());
                logged = true;
            }
            if (!pause.getAsBoolean()) {
                LOG.warn("Stopping, although the quorum needs this server. {}", obstacle.get());
                pages.stopping();
                return;
            }
        }
    }

    /** A health page is newer than the facts, and also knows of a stop. */
    private MemberStatus voter(long sid, Map<Long, Readiness> seen, List<MemberStatus> told) {
        Readiness page = seen.getOrDefault(sid, Readiness.READY);
        return page == Readiness.READY || page == Readiness.LEAVING
                ? told.stream()
                        .filter(one -> one.sid() == sid && one.isReachable())
                        .findFirst()
                        .orElse(MemberStatus.of(sid, "", Mode.FOLLOWING, "").with(Obstacle.LATE))
                : MemberStatus.of(sid, "", Mode.SEARCHING, "");
    }

    /** Empty if this server may stop. */
    private Optional<String> obstacle(Map<Long, Readiness> seen, List<MemberStatus> told) {
        if (!members.quorums().containsQuorum(seen.keySet())) {
            return Optional.empty(); // As with two voters: no wait can help.
        }
        if (!seen.containsValue(Readiness.READY)) {
            roundsWithoutReady++;
            return Optional.of("No other voter is ready: " + seen)
                    .filter(_ ->
                            seen.containsValue(Readiness.IDLE)
                                    && roundsWithoutReady <= ELECTION_ROUNDS);
        }
        roundsWithoutReady = 0;
        Set<Long> leaving = new TreeSet<>(seen.keySet());
        leaving.removeIf(sid -> sid < self || seen.get(sid) != Readiness.LEAVING);
        List<MemberStatus> voters =
                members.voters().stream().map(sid -> voter(sid, seen, told)).toList();
        StopVerdict verdict =
                Judge.of(Optional.of(members), voters).mayStop(self, leaving, Set.of());
        Optional<Finding> danger = verdict.first(StopRule.ENDANGERS);
        unknownRounds = danger.isPresent() ? 0 : unknownRounds;
        return danger.or(() ->
                        verdict.first(StopRule.UNKNOWN)
                                .filter(_ -> ++unknownRounds <= UNKNOWN_ROUNDS))
                .map(Finding::sentences);
    }
}
