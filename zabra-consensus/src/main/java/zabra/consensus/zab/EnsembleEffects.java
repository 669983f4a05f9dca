package zabra.consensus.zab;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import zabra.consensus.Effects;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.handover.HandoverEffects;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.SessionTouch;
import zabra.protocol.txn.PastDigest;

/**
 * What {@link Zab} tells the replica and its ports to do. Called only during an event; the replica
 * does these things in the order of the calls. Questions are in {@link ReplicaQuestions}.
 *
 * <p>{@code append}, {@code storeAcceptedEpoch}, {@code storeCurrentEpoch}, {@code truncate} and
 * {@code installSnapshot} are durable steps. They are done one after the other. When one is
 * reported as done, all earlier ones are on disk. A step that fails ends the process.
 */
public interface EnsembleEffects extends Effects, HandoverEffects {
    /**
     * For {@link #leaseRenewed}: the fast failover is off, so clients are answered without a lease.
     */
    long NO_LEASE_NEEDED = Long.MAX_VALUE;

    // ---- election port

    /** Sends a vote. It replaces an earlier one to the same server that has not left yet. */
    void vote(long sid, Notification notification);

    /** Sends a ping, a reply or a lease on the election connection. The message may be lost. */
    void sendLease(long sid, LeaseMessage message);

    /** Tries again to reach the voters without an election connection. */
    void dialVoters();

    // ---- quorum port

    /**
     * Connects to that server's quorum port. Answer with {@code onDialed} or {@code onDialFailed}.
     */
    void dialLeader(long sid);

    /**
     * Sends SNAP and the present state, after what is queued on the link.
     *
     * @param past goes into the SNAP
     * @return the zxid of that state: the last transaction that is applied
     */
    long sendSnapshot(Link link, PastDigest past);

    /** A learner was sent the transactions that it had missed. This is only counted. */
    default void historySent() {}

    /**
     * Finds the last transaction that the log and a learner's history have in common. Answer with
     * {@code onLocated}.
     *
     * @param zxid the learner's last transaction
     */
    void locate(Link link, long zxid);

    // ---- making room for a state

    /**
     * A state begins to arrive. The server may unload its own, if both would not fit into memory.
     */
    default void expectState() {}

    /** Reads the whole history from disk again. A durable step; {@link Zab#onReloaded} follows. */
    default void reload(long lastLogged) {
        throw new IllegalStateException("no state was unloaded");
    }

    // ---- comparing the leader's history with this server's

    /**
     * Applies all delivered transactions now. If one of them may still be removed, the server first
     * disconnects the clients that it holds.
     */
    default void applyDelivered() {}

    /** For operators: this server does not join a leader that lacks its committed history. */
    default void leaderRefused(long leader, String why) {}

    /** For operators: why this server does not vote in the election that begins, if it does not. */
    default void abstains(Optional<Abstention> why) {}

    /** For operators: this server has no data, and these absent voters may have the last writes. */
    default void waitsFor(SortedSet<Long> voters) {}

    /** For operators: no quorum has data, so this server copies the best data that is left. */
    default void copiesBestData(long from) {}

    /** For operators: whether the last vote of that member has the id of another ensemble. */
    default void foreignData(long sid, boolean foreign) {}

    /** For operators: after a restore, this server elects no leader with that one. */
    default void serverExcluded(long sid) {}

    // ---- durable steps

    /**
     * Who belongs to the ensemble has changed. Store it, so that it is on disk before everything
     * that is asked for after this. There is no answer.
     */
    void membershipChanged(Memberships now);

    /** Answer with {@code onAcceptedEpochStored}. */
    void storeAcceptedEpoch(long epoch);

    /** Answer with {@code onCurrentEpochStored}. */
    void storeCurrentEpoch(long epoch);

    /**
     * Deletes all transactions after {@code zxid}: from the log, from snapshots, and from the tree
     * if they are applied. Answer with {@code onTruncated}.
     *
     * @param savesCopy false if they are proposals of this server that it has never committed
     */
    void truncate(long zxid, boolean savesCopy);

    /**
     * Replaces tree, log and snapshots by the state that was received on this link, which is that
     * of {@code zxid}. The new state is on disk before the old one is removed. Answer with {@code
     * onSnapshotInstalled}.
     *
     * @param lastLogged the end of the history that the state replaces
     */
    void installSnapshot(
            Link link, long zxid, ReplicaQuestions.Comparison comparison, long lastLogged);

    /**
     * Digests may only be compared for transactions after {@code zxid}. A state that ZooKeeper
     * sends can contain parts of later transactions, so its tree matches no transaction until the
     * last of them is applied.
     *
     * @param zxid {@link Long#MAX_VALUE} while it is not known, before the state is installed
     */
    void comparableAfter(long zxid);

    /**
     * This server may vote with the data that it has, also after a restart; without data, it has an
     * empty database; without its log, it goes on from its snapshot. Answer with {@code
     * onAdmitted}.
     */
    void admit();

    /**
     * Replaces the history by an empty tree, after a saved copy of any writes, and sets the current
     * epoch to 0. The server then has no vote, as after the loss of its disk. Answer with {@code
     * onForgotten}.
     */
    default void forget(long acceptedEpoch) {
        throw new IllegalStateException("no other ensemble is known");
    }

    // ---- serving

    /** The role has changed. If the server was serving clients, it stops. */
    void role(Role role);

    /**
     * Serve clients from now on: an epoch is established, and this server is part of it. Everything
     * that was delivered is committed.
     *
     * @param leader the sid of the leader, perhaps this server
     */
    void serve(long leader, long epoch);

    /**
     * A learner sent a message that is not about consensus: {@link QuorumMessage.Request} or {@link
     * QuorumMessage.Revalidate}. Only while serving as leader.
     */
    void fromLearner(Link link, long sid, QuorumMessage message);

    /**
     * The sessions that a learner has heard from. Only while serving as leader.
     *
     * @param askedMillis when this server sent the newest ping that the learner has answered
     */
    void touched(long sid, List<SessionTouch> touches, long askedMillis);

    /**
     * At that time no later leader was established, and the leader has all that this server had
     * reported about its sessions.
     *
     * @param confirmedMillis on this server's monotonic clock, or {@link #NO_LEASE_NEEDED}
     */
    default void leaseRenewed(long confirmedMillis) {}

    /** For operators: a leader was silent although it ran, so this server now waits longer. */
    default void failoverTimeoutRaised(long millis) {}

    /**
     * A learner leaves a silent leader, or a leader leaves its silent followers. ZooKeeper would
     * wait until syncLimit.
     */
    default void leaderSilent() {}

    /** For operators: the leader lost the learner on that link, or closed the link itself. */
    void learnerLost(Link link, LostLearner lost);

    /** An answer of the leader: {@link QuorumMessage.Revalidated} or {@link QuorumMessage.Sync}. */
    void fromLeader(QuorumMessage message);

    /**
     * The sessions that this server has heard from since the last call, for the leader. Only Zabra
     * may get {@link SessionTouch#unanswered}.
     */
    List<SessionTouch> takeTouches(boolean leaderIsZabra);

    /**
     * Like {@link #deliver}, but these transactions may still be removed, because this server is
     * joining an epoch that is not established. Nobody may see them before {@link #serve}.
     */
    void deliverEarly(long zxid);

    /**
     * The leader is handing over to another one, and everything that it proposed is delivered.
     * {@link #role} follows, and then either {@link #serve} soon, or {@code LOOKING} if it fails.
     * Until then the server may keep its clients. Requests that were forwarded to the old leader
     * and have not become transactions are forgotten.
     */
    void hold();
}
