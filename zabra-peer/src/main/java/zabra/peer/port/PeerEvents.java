package zabra.peer.port;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.Census;
import zabra.consensus.zab.LostLearner;
import zabra.peer.ensemble.MemberView;
import zabra.peer.ensemble.RareBranch;
import zabra.peer.limits.Limit;
import zabra.peer.limits.Wait;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;

/** Receives the reports of a peer, for logs and counters. Any thread; must not block. */
public interface PeerEvents {
    /** Reports nothing. */
    PeerEvents NONE = new PeerEvents() {};

    /** A client was refused, because it has seen a later state than this server has. */
    default void clientAhead(String remoteAddress, long clientZxid, long serverZxid) {}

    default void authFailed(String scheme, String remoteHost) {}

    default void saslFailed(String remoteAddress, String why) {}

    /** A client sends requests before it has authenticated as this server requires. */
    default void loginMissing(String remoteAddress, Set<String> requiredSchemes) {}

    /** A client may not close the session to which it has returned, because of that ephemeral. */
    default void closeRefused(long sessionId, String remoteAddress, String ephemeral) {}

    default void largeRequestRefused(int bytes) {}

    default void frameTooLong(String remoteAddress, int length, int max) {}

    /** A client has sent an operation that this server does not offer to clients. */
    default void unknownOperation(String remoteAddress, int code) {}

    /** The bytes of a request do not fit its operation. A multi may also have been too large. */
    default void undecodable(String remoteAddress, OpCode op) {}

    /** A request from that address was refused, or its connection closed. */
    default void limitReached(Limit limit, String remoteAddress) {}

    /**
     * The replica has waited, and may still do so.
     *
     * @param millis since the last report
     * @param totalMillis since this wait began
     */
    default void waited(Wait wait, long millis, long totalMillis) {}

    /**
     * A snapshot was given up, because writes needed its memory.
     *
     * @param learner the address that it was sent to; null for a file
     */
    default void snapshotGivenUp(String learner) {}

    /** Stored data has reached its memory limit, or has room again. */
    default void storeFull(boolean full, long bytes, long bytesMax) {}

    /**
     * A connection was closed after an internal error, or because there was no memory. Others are
     * not affected.
     */
    default void connectionFailed(String remoteAddress, Throwable cause) {}

    default void sessionOpened(long sessionId, int timeoutMillis) {}

    /** A connection sends its first write, or the first one with new identities. */
    default void sessionWrites(long sessionId, String remoteAddress, List<Id> identities) {}

    default void sessionRefused(long sessionId, String why) {}

    default void sessionExpired(long sessionId, int timeoutMillis) {}

    default void sessionClosed(long sessionId) {}

    /**
     * A sequential create below {@code parent} needs {@code number}, after which few numbers are
     * left, or none. Reported for each such create.
     */
    default void sequenceNearEnd(String parent, int number) {}

    /** The digest of the tree after a transaction differs from the one in the transaction. */
    default void digestMismatch(long zxid, long expected, long actual) {}

    /**
     * The role of this member has changed.
     *
     * @param why the reason if it looks for a leader; otherwise meaningless
     */
    default void memberChanged(MemberView view, String why) {}

    /**
     * This member has kept its clients since it lost its leader, and cannot keep them any longer.
     */
    default void clientsDisconnected(String why) {}

    /** A leader was silent although it ran, so this member now waits longer for it. */
    default void failoverTimeoutRaised(long millis) {}

    /** No quorum was heard for so long that a client with that session timeout gets no answers. */
    default void leaseRanOut(long ageMillis, int sessionTimeoutMillis) {}

    /** This leader steps down because of its disk. */
    default void diskTooSlow(String why) {}

    /** This leader begins to hand over, for an administrator or for the successor's preference. */
    default void movingLeader(long successor, boolean chosen) {}

    /**
     * This leader does not hand over to a server with a higher preference. Once for each reason.
     */
    default void leaderStays(long preferred, MoveAnswer why) {}

    /** This member does not join a leader that lacks its committed history. */
    default void leaderRefused(long leader, String why) {}

    /** See {@link zabra.consensus.zab.EnsembleEffects#abstains}. */
    default void abstains(Optional<Abstention> why) {}

    /** See {@link zabra.consensus.zab.EnsembleEffects#foreignData}. */
    default void foreignData(long sid, boolean foreign) {}

    /** See {@link zabra.consensus.zab.EnsembleEffects#copiesBestData}. */
    default void copiesBestData(long from) {}

    /** See {@link zabra.consensus.zab.EnsembleEffects#waitsFor}. */
    default void waitsFor(SortedSet<Long> voters) {}

    /** See {@link zabra.consensus.zab.EnsembleEffects#serverExcluded}. */
    default void serverExcluded(long sid) {}

    /** A vote came from that server. A server without data only asks who leads. */
    default void voted(long sid, boolean hasData) {}

    /** The membership has changed, or a change was proposed. */
    default void membershipChanged(Memberships now) {}

    /** A client asked for another membership, and this leader refused. */
    default void membershipRefused(String why) {}

    /** This member leads, and lost a learner that was connected from that address. */
    default void learnerLost(LostLearner lost, String remoteAddress) {}

    /**
     * Called at least once a second, before the replica does what is due by then. A longer gap
     * means that the replica thread could not run.
     *
     * @param census the followers, if this server leads
     */
    default void tick(Census census) {}

    /** This leader has proposed a transaction. */
    default void proposed(int bytes) {}

    /** Only the simulator counts these. */
    default void took(RareBranch branch) {}

    /** The audit trail; always the same one. */
    default AuditTrail auditTrail() {
        return AuditTrail.NONE;
    }
}
