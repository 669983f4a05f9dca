package zabra.consensus.zab;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import zabra.consensus.election.Election;
import zabra.consensus.election.Remains;
import zabra.consensus.quorum.Memberships;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;

/** Lets the model in {@code zabra.consensus.lostdata} ask the decisions of this package. */
public final class ShippedRules {
    /** What {@link Readmission} tells a voter without data to do. */
    public sealed interface Answer {
        record Copies(long source) implements Answer {}

        record Supports(long leastEpoch, boolean isChecked) implements Answer {}

        record Votes() implements Answer {}
    }

    /** A voter without data. */
    public record Asker(
            long sid, Abstention why, Remains remains, long currentEpoch, Autocreate autocreate) {}

    private ShippedRules() {}

    /**
     * What the voter may do after the longest wait, when only these voters have voted since the
     * start. A copy can fail, so the step after a copy is an answer, too.
     */
    public static List<Answer> readmit(
            Asker asker, Memberships members, Map<Long, Notification> votes) {
        Attendance attendance = new Attendance();
        votes.forEach((voter, vote) -> {
            // The first vote on a connection proves nothing.
            attendance.voted(voter, vote);
            attendance.voted(voter, vote);
        });
        var own =
                new Readmission.Own(
                        asker.sid,
                        asker.why,
                        asker.remains,
                        asker.currentEpoch,
                        0,
                        asker.autocreate);
        var rule = new Readmission(own, members, attendance, Long.MAX_VALUE);
        List<Answer> answers = new ArrayList<>();
        rule.source().ifPresent(source -> answers.add(new Answer.Copies(source)));
        switch (rule.next()) {
            case Readmission.Step.Wait _ -> {}
            case Readmission.Step.Support(Election.Vote least, Readmission.Proof proof) -> {
                boolean isChecked = proof == Readmission.Proof.PROMISES;
                answers.add(new Answer.Supports(least.peerEpoch(), isChecked));
            }
            case Readmission.Step.Vote _ -> answers.add(new Answer.Votes());
        }
        return List.copyOf(answers);
    }

    /**
     * Whether {@link Discovery} lets the leader begin its epoch.
     *
     * @param promised the other voters that have promised
     * @param marked those of them whose ACKEPOCH says that they have lost their history
     * @param gone those of them whose links have closed since
     */
    public static boolean isPromised(
            long leader,
            Memberships members,
            Set<Long> promised,
            Set<Long> marked,
            Set<Long> gone) {
        var files =
                new ZabState(
                        0,
                        0,
                        1,
                        1,
                        Autocreate.TRUE,
                        members.proposed(),
                        Optional.empty(),
                        Optional.empty(),
                        0);
        Recorder effects = new Recorder(1, new ZabState(0, 0, 1, 1));
        ZabOptions options = ZabOptions.of(leader, members.current(), Recorder.TICK, 10, 5);
        Roles roles = new Roles(options, files, effects, effects.answers);
        Discovery discovery = new Discovery(roles, 0);
        discovery.promisedHere(leader);
        for (long voter : promised) {
            LearnerState learner = new LearnerState(null, roles.roster(), 0);
            learner.introduce(
                    new Introduction(voter, true, true, false, 1, LeaderPreference.NORMAL));
            try {
                discovery.promised(
                        learner,
                        new AckEpoch(0, marked.contains(voter) ? AckEpoch.WITHOUT_HISTORY : 0));
            } catch (Breach e) {
                throw new AssertionError(e);
            }
        }
        gone.forEach(discovery::forget);
        return discovery.isPromised();
    }
}
