package zabra.consensus.zab;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipRequest;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.quorum.Roster;
import zabra.consensus.zab.MembershipRefusedException.Reason;
import zabra.protocol.Zxid;

/** The learners of a leader, in the order in which they connected. */
final class Learners {
    /** The time of something that will not happen. */
    static final long NEVER = Long.MAX_VALUE;

    private final PhaseContext member;
    private final Roster roster;
    private final Map<Link, LearnerState> byLink = new LinkedHashMap<>();

    Learners(PhaseContext member) {
        this.member = member;
        roster = member.roster();
    }

    void add(Link link) {
        byLink.put(link, new LearnerState(link, roster, member.now()));
    }

    /** The learner on this link, or null. */
    LearnerState get(Link link) {
        return byLink.get(link);
    }

    /** Removes the learner on this link and returns it, or null. */
    LearnerState remove(Link link) {
        return byLink.remove(link);
    }

    /** All learners. Nobody may be added or removed during an iteration. */
    Collection<LearnerState> all() {
        return Collections.unmodifiableCollection(byLink.values());
    }

    /** Those that are exactly at this stage. */
    List<LearnerState> at(LearnerState.Stage stage) {
        return byLink.values().stream().filter(learner -> learner.stage() == stage).toList();
    }

    /** A copy of the present learners. */
    List<LearnerState> copy() {
        return List.copyOf(byLink.values());
    }

    /** The learner with this number, or null. */
    LearnerState introducedAs(long sid) {
        for (LearnerState learner : byLink.values()) {
            if (learner.isAtLeast(LearnerState.Stage.INTRODUCED) && learner.sid() == sid) {
                return learner;
            }
        }
        return null;
    }

    /** Whether this server and its voters at this stage or a later one are a quorum. */
    boolean hasQuorum(LearnerState.Stage least) {
        return hasQuorum(least, null);
    }

    /** The same without one learner. */
    boolean hasQuorum(LearnerState.Stage least, LearnerState without) {
        return hasQuorum(learner -> learner != without && learner.isAtLeast(least));
    }

    /** Whether this server and the voters among these introduced learners are a quorum. */
    private boolean hasQuorum(Predicate<LearnerState> counts) {
        Set<Long> sids = new TreeSet<>();
        sids.add(member.options().sid());
        for (LearnerState learner : byLink.values()) {
            if (counts.test(learner) && learner.isVoter()) {
                sids.add(learner.sid());
            }
        }
        return isQuorum(sids);
    }

    /** See {@link Zab#change}. */
    Membership change(MembershipRequest request, long of, long zxid)
            throws MembershipRefusedException {
        Memberships now = roster.now();
        if (now.proposed().isPresent()) {
            throw new MembershipRefusedException(
                    Reason.IN_PROGRESS, "another change is not committed yet");
        }
        if (of != -1 && of != now.current().version()) {
            throw new MembershipRefusedException(
                    Reason.OTHER_VERSION,
                    "the version in force is "
                            + Long.toHexString(now.current().version())
                            + ", not "
                            + Long.toHexString(of));
        }
        Membership next;
        try {
            next = request.apply(now.current(), zxid);
        } catch (InvalidMembershipException e) {
            throw new MembershipRefusedException(Reason.INVALID, e.getMessage());
        }
        if (!member.options().reconfig().multiAddress()
                && next.members().values().stream().anyMatch(each -> each.endpoints().size() > 1)) {
            throw new MembershipRefusedException(
                    Reason.INVALID,
                    "a server would have several addresses, and the line multiAddress.enabled=true"
                            + " is missing in zoo.cfg");
        }
        int least = member.options().reconfig().votersMin();
        if (next.voters().size() < least) {
            throw new MembershipRefusedException(
                    Reason.INVALID,
                    "it would have "
                            + next.voters().size()
                            + " voters, at least "
                            + least
                            + " are necessary");
        }
        if (!canDecide(next)) {
            throw new MembershipRefusedException(
                    Reason.NO_QUORUM,
                    "too few of its voters follow this leader and have its history; start the new"
                            + " servers first");
        }
        return next;
    }

    /**
     * Whether this server and its serving followers would be a quorum of that membership. A server
     * that is an observer at present does not count, even if it still follows or leads: after a
     * crash it would come back as an observer, and the new membership would never have a quorum.
     */
    private boolean canDecide(Membership next) {
        Membership now = roster.current();
        Set<Long> sids = new TreeSet<>();
        if (!roster.observes()) {
            sids.add(member.options().sid());
        }
        for (LearnerState learner : byLink.values()) {
            if (learner.stage() != LearnerState.Stage.SERVING) {
                continue;
            }
            boolean observes =
                    now.members().containsKey(learner.sid()) && !now.isVoter(learner.sid());
            if (learner.isFollower() && !observes) {
                sids.add(learner.sid());
            }
        }
        return next.quorums().containsQuorum(sids);
    }

    boolean isQuorum(Set<Long> sids) {
        return roster.quorums().containsQuorum(sids);
    }

    /**
     * The numbers for operators.
     *
     * @param established whether this server leads an established epoch
     */
    Census census(boolean established) {
        List<LearnerView> introduced = new ArrayList<>();
        SortedSet<Long> followers = new TreeSet<>();
        int nonVoting = 0;
        int observers = 0;
        int pending = 0;
        for (LearnerState learner : byLink.values()) {
            if (!learner.isAtLeast(LearnerState.Stage.INTRODUCED)) {
                continue;
            }
            introduced.add(learner.view());
            switch (learner.stage()) {
                case LOCATING, SYNCHRONIZING -> pending++;
                case SERVING -> {
                    if (learner.isVoter()) {
                        followers.add(learner.sid());
                    } else if (learner.isFollower()) {
                        nonVoting++;
                    } else {
                        observers++;
                    }
                }
                default -> {
                    // It is not a follower any more, or not yet.
                }
            }
        }
        return new Census(
                introduced,
                followers,
                nonVoting,
                observers,
                pending,
                established ? writes() : Census.Writes.NOT_BEGUN);
    }

    /** Tells operators that this learner, which is removed already, is gone. */
    void report(LearnerState learner, String why, boolean expected, boolean established) {
        boolean known = learner.isAtLeast(LearnerState.Stage.INTRODUCED);
        if (!known && expected) {
            // Somebody connected, sent nothing, and left.
            return;
        }
        LostLearner lost =
                new LostLearner(
                        known ? learner.sid() : -1,
                        known && learner.isVoter(),
                        why,
                        expected || member.shutdown().hasBegun(),
                        census(established));
        member.effects().learnerLost(learner.link(), lost);
    }

    private Census.Writes writes() {
        if (!hasQuorum(LearnerState.Stage.SYNCHRONIZED)) {
            return Census.Writes.STOPPED;
        }
        for (LearnerState learner : byLink.values()) {
            if (!hasQuorum(LearnerState.Stage.SYNCHRONIZED, learner)) {
                return Census.Writes.AT_RISK;
            }
        }
        return Census.Writes.SAFE;
    }

    /** Whether that learner has owed a step on its disk for so long that the disk must hang. */
    boolean hangs(LearnerState learner) {
        long since =
                learner.stage() == LearnerState.Stage.INVITED
                        ? learner.heardAt()
                        : learner.stalledSince();
        return learner.hasHeartbeats()
                && since != NEVER
                && member.isOver(since + member.failover().hangingMillis());
    }

    /** Whether the synchronized followers whose disks work are a quorum with this server. */
    boolean canCommit() {
        return hasQuorum(each -> each.isAtLeast(LearnerState.Stage.SYNCHRONIZED) && !hangs(each));
    }

    /**
     * The time at which a learner has been silent for too long, or owes an acknowledgement for too
     * long.
     */
    private long silentAt(LearnerState learner) {
        return Math.min(unheardAt(learner), overdueAt(learner));
    }

    private long unheardAt(LearnerState learner) {
        ZabOptions options = member.options();
        return switch (learner.stage()) {
            case CONNECTED, INVITED, SYNCHRONIZING ->
                    learner.heardAt() + member.ticks(options.timing().initLimit());
            case SERVING -> learner.heardAt() + member.ticks(options.timing().syncLimit());
            // It waits for this server.
            case INTRODUCED, PROMISED, LOCATING, SYNCHRONIZED -> NEVER;
        };
    }

    private long overdueAt(LearnerState learner) {
        long since = learner.overdueSince();
        return since == NEVER ? NEVER : since + member.ticks(member.options().timing().syncLimit());
    }

    /** What is wrong with a learner in {@link #silent}. */
    String complaint(LearnerState learner) {
        // A learner that is cut off owes an acknowledgement before it has been silent for as long.
        boolean unheard =
                member.now() - learner.heardAt() > member.options().timing().syncMillis() / 2;
        return unheard || member.isOver(unheardAt(learner))
                ? "no message for " + (member.now() - learner.heardAt()) + " ms"
                : "it answers, but has not logged transaction "
                        + Zxid.toString(learner.acked() + 1)
                        + " for "
                        + (member.now() - learner.overdueSince())
                        + " ms: its disk or its link may be too slow";
    }

    /** The learners that were silent for too long. */
    List<LearnerState> silent() {
        if (!member.isOver(nextSilentAt())) {
            return List.of();
        }
        return byLink.values().stream()
                .filter(learner -> member.isOver(silentAt(learner)))
                .toList();
    }

    /** The time at which the next learner will have been silent for too long. */
    long nextSilentAt() {
        long next = NEVER;
        for (LearnerState learner : byLink.values()) {
            next = Math.min(next, silentAt(learner));
        }
        return next;
    }
}
