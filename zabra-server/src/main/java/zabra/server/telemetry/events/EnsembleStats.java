package zabra.server.telemetry.events;

import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import zabra.consensus.zab.Role;
import zabra.peer.ensemble.MemberView;
import zabra.peer.port.Clock;
import zabra.peer.stats.Distribution;
import zabra.server.run.Loggers;
import zabra.server.telemetry.status.MetricTable;
import zabra.server.telemetry.status.ServerStatus.Sizes;

/**
 * Counts and logs the elections, outages and proposals of a member. The replica thread writes. Any
 * thread reads, and may see numbers of slightly different moments.
 */
public final class EnsembleStats {
    private static final Logger LOG = Loggers.of(EnsembleStats.class);

    private final Clock clock;
    private final Distribution elections = new Distribution();
    private final Distribution unavailable = new Distribution();
    private final Distribution leaderUnavailable = new Distribution();
    private final Distribution followerSyncs = new Distribution();
    private final Distribution observerSyncs = new Distribution();
    private MemberView known = MemberView.LOOKING;
    private long lookingSince;
    private volatile long electionMillis;
    private long roleSince;
    private long idleSince;
    private volatile long servingSince;
    private final LongAdder lostLearners = new LongAdder();
    private final CountSinceReset lostLearnerCount = new CountSinceReset(lostLearners::sum);
    private final LongAdder diskHandovers = new LongAdder();
    private final CountSinceReset diskHandoverCount = new CountSinceReset(diskHandovers::sum);
    private final LongAdder lookings = new LongAdder();
    private final CountSinceReset lookingCount = new CountSinceReset(lookings::sum);
    private final CountByRole commits = new CountByRole();
    private final CountByRole logged = new CountByRole();
    private final LongAdder proposalCount = new LongAdder();
    private volatile Sizes proposals = Sizes.NONE;
    private volatile boolean resetWanted;

    EnsembleStats(Clock clock) {
        this.clock = clock;
        lookingSince = clock.monotonicMillis();
        idleSince = lookingSince;
    }

    /** Counts the first election of an ensemble member. */
    void begin() {
        lookings.increment();
    }

    /** Applied transactions, by role. */
    public CountByRole commits() {
        return commits;
    }

    /** Logged transactions, by role. */
    public CountByRole logged() {
        return logged;
    }

    /** As {@link zabra.peer.port.PeerEvents#memberChanged}. */
    void changed(MemberView now, String because) {
        commits.changed(now.role() == Role.LEADING);
        logged.changed(now.role() == Role.LEADING);
        MemberView before = known;
        known = now;
        long millis = clock.monotonicMillis();
        if (before.serving() && !now.serving()) {
            idleSince = millis;
        }
        if (now.role() == Role.LOOKING) {
            looking(millis, because);
        } else if (before.role() == Role.LOOKING) {
            decided(now, millis);
        }
        if (now.serving() && !before.serving()) {
            serving(now, millis);
        }
    }

    private void looking(long millis, String because) {
        lookingSince = millis;
        lookings.increment();
        LOG.info("LOOKING: {}", because);
    }

    private void decided(MemberView now, long millis) {
        roleSince = millis;
        electionMillis = millis - lookingSince;
        if (now.role() != Role.OBSERVING) {
            elections.add(electionMillis);
        }
        LOG.info(
                "{} - LEADER ELECTION TOOK - {} MS; server {} was elected",
                now.role(),
                electionMillis,
                now.leader());
    }

    private void serving(MemberView now, long millis) {
        servingSince = millis;
        unavailable.add(millis - idleSince);
        switch (now.role()) {
            case LEADING -> leaderUnavailable.add(millis - idleSince);
            case FOLLOWING -> followerSyncs.add(millis - roleSince);
            case OBSERVING -> observerSyncs.add(millis - roleSince);
            case LOOKING -> throw new IllegalStateException("serving, and " + now);
        }
        LOG.info(
                "Serving clients as {}, epoch {}, after {} ms without service",
                now.role() == Role.LEADING
                        ? "leader"
                        : (now.role() == Role.FOLLOWING ? "follower" : "observer")
                                + " of server "
                                + now.leader(),
                now.epoch(),
                millis - idleSince);
    }

    /** How long this server looked for a leader the last time; 0 before the first. */
    public long electionMillis() {
        return electionMillis;
    }

    /** A leader lost a learner that nobody had asked to stop. */
    void lostLearner() {
        lostLearners.increment();
    }

    /** A leader stepped down because of its disk. */
    void diskTooSlow() {
        diskHandovers.increment();
    }

    /** Records the size of a proposal. */
    void proposed(int bytes) {
        Sizes known = proposals;
        if (resetWanted) {
            resetWanted = false;
            known = Sizes.NONE;
            proposalCount.reset();
        }
        proposalCount.increment();
        boolean first = known.equals(Sizes.NONE);
        if (first || bytes != known.last() || bytes < known.min() || bytes > known.max()) {
            proposals =
                    new Sizes(
                            bytes,
                            first ? bytes : Math.min(known.min(), bytes),
                            first ? bytes : Math.max(known.max(), bytes));
        }
    }

    /** Sizes of proposals in bytes. */
    public Sizes proposalBytes() {
        return resetWanted ? Sizes.NONE : proposals;
    }

    /** How long it has served in this role. */
    public long servingMillis() {
        return clock.monotonicMillis() - servingSince;
    }

    /** Declares the metrics of these statistics. */
    public static void declare(MetricTable<EnsembleStats> t) {
        t.shared("proposal_count", "proposals made as the leader")
                .count(s -> s.resetWanted ? 0 : s.proposalCount.sum());
        t.shared("commit_count", "transactions applied as the leader")
                .count(s -> s.commits.asLeader());
        t.shared("learner_commit_received_count", "transactions applied in another role")
                .count(s -> s.commits.asLearner());
        t.shared("learner_proposal_received_count", "transactions logged in another role")
                .count(s -> s.logged.asLearner());
        t.shared("looking_count", "how often the server looked for a leader")
                .count(s -> s.lookingCount.get());
        t.own("lost_learner_count", "how often a leader lost another server")
                .count(s -> s.lostLearnerCount.get());
        t.own("slow_disk_handover_count", "how often a leader stepped down for its slow disk")
                .count(s -> s.diskHandoverCount.get());
        t.shared("election_time", "how long elections took").summary(s -> s.elections);
        t.shared("unavailable_time", "the times without service").summary(s -> s.unavailable);
        t.shared("leader_unavailable_time", "the times without service before this server led")
                .summary(s -> s.leaderUnavailable);
        t.shared("follower_sync_time", "from an election to service as a follower")
                .summary(s -> s.followerSyncs);
        t.shared("observer_sync_time", "from finding a leader to service as an observer")
                .summary(s -> s.observerSyncs);
    }

    /** Resets the statistics. Any thread. */
    public void requestReset() {
        resetWanted = true;
        commits.reset();
        logged.reset();
        lookingCount.reset();
        lostLearnerCount.reset();
        diskHandoverCount.reset();
        for (Distribution stats :
                List.of(elections, unavailable, leaderUnavailable, followerSyncs, observerSyncs)) {
            stats.requestReset();
        }
    }
}
