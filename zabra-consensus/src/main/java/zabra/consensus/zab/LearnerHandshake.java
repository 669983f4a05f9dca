package zabra.consensus.zab;

import zabra.protocol.Zxid;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.LeaderInfo;
import zabra.protocol.quorum.QuorumMessage.PingReply;

/**
 * How a learner joins its leader, as the leader sees it. The learner says who it is, accepts the
 * epoch, and acknowledges the history that it was sent.
 */
final class LearnerHandshake {
    private final Leading leading;
    private final PhaseContext member;
    private final Learners learners;

    /** The last number that was given to a learner without one. */
    private long anonymous;

    LearnerHandshake(Leading leading, PhaseContext member, Learners learners) {
        this.leading = leading;
        this.member = member;
        this.learners = learners;
    }

    /** A message of a learner that does not serve clients yet. */
    void message(LearnerState learner, QuorumMessage message) throws Breach {
        switch (learner.stage()) {
            case CONNECTED -> introduce(learner, message);
            case INVITED -> {
                if (!(message instanceof AckEpoch ack)) {
                    throw learner.unexpected(message);
                }
                promise(learner, ack);
            }
            case SYNCHRONIZING -> onSynchronizing(learner, message);
            case SYNCHRONIZED -> passEarlyAck(learner, message);
            case INTRODUCED, PROMISED, LOCATING, SERVING -> throw learner.unexpected(message);
        }
    }

    private void introduce(LearnerState learner, QuorumMessage message) throws Breach {
        if (message instanceof QuorumMessage.CopyRequest) {
            leading.drop(learner, "it has asked for a copy before it knew of this leader", true);
            return;
        }
        Introduction introduction = Introduction.of(message, member, --anonymous);
        LearnerState old = learners.introducedAs(introduction.sid());
        if (old != null) {
            // The old connection of this server is dead, but this was not noticed yet.
            leading.drop(old, "it has connected again", false);
            if (leading.stage() == LeadingStage.OVER) {
                return;
            }
        }
        learner.introduce(introduction);
        if (learner.isVoter()) {
            member.sawEpoch(learner.acceptedEpoch());
        }
        if (leading.stage() == LeadingStage.DISCOVERING) {
            leading.reported(learner);
        } else if (learner.isVoter() && learner.acceptedEpoch() > leading.epoch()) {
            onGreaterPromise(learner);
        } else {
            invite(learner);
        }
    }

    /**
     * A voter that has accepted a greater epoch, of a leader that was never established, cannot
     * join a lower one. If it is needed, or from time to time, all elect again for it.
     */
    private void onGreaterPromise(LearnerState learner) throws Breach {
        boolean bearable =
                leading.stage() == LeadingStage.ESTABLISHED
                        ? leading.stageMillis()
                                        < member.ticks(member.options().timing().initLimit())
                                && (!member.failover().isOn() || leading.canCommit())
                        : learners.hasQuorum(LearnerState.Stage.INTRODUCED, learner);
        if (bearable) {
            throw new Breach(
                    "it has accepted epoch "
                            + learner.acceptedEpoch()
                            + ", this one is "
                            + leading.epoch());
        }
        member.look("server " + learner.sid() + " needs an epoch after " + learner.acceptedEpoch());
    }

    /** Offers the epoch. */
    void invite(LearnerState learner) {
        learner.enter(LearnerState.Stage.INVITED, member.now());
        if (!learner.wasInvited()) {
            learner.link()
                    .send(
                            new LeaderInfo(
                                    leading.epoch(),
                                    LearnerInfo.PROTOCOL_VERSION,
                                    learner.isZabra()));
        }
    }

    private void promise(LearnerState learner, AckEpoch ack) throws Breach {
        if (ack.lastZxid() < -1 || Zxid.epoch(ack.lastZxid()) > leading.epoch()) {
            throw new Breach(
                    "it has transactions of a later epoch: " + Zxid.toString(ack.lastZxid()));
        }
        leading.promised(learner, ack);
    }

    private void onSynchronizing(LearnerState learner, QuorumMessage message) throws Breach {
        if (message instanceof PingReply && learner.isZabra()) {
            leading.progress(learner.link());
        } else if (message instanceof Ack(long zxid) && zxid == Zxid.of(leading.epoch(), 0)) {
            learner.enter(LearnerState.Stage.SYNCHRONIZED, member.now());
            leading.synchronizedLearner(learner);
        } else {
            passEarlyAck(learner, message);
        }
    }

    /**
     * Ignores the acknowledgement of a transaction before UPTODATE, and refuses any other message.
     * Many ZooKeepers acknowledge each transaction of the history on another thread. Such an
     * acknowledgement counts for no quorum, because the learner may not have stored the epoch yet.
     */
    private static void passEarlyAck(LearnerState learner, QuorumMessage message) throws Breach {
        if (!(message instanceof Ack(long zxid)) || zxid > learner.sent()) {
            throw learner.unexpected(message);
        }
    }
}
