package zabra.protocol.quorum;

import java.util.List;
import zabra.protocol.HeapBytes;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.PastDigest;
import zabra.protocol.txn.RequestRecord;

/**
 * A message between a leader and its learners. {@link QuorumCodec} encodes it.
 *
 * <p>On the network every packet has a zxid, data and identities. A message only has the fields
 * that are meaningful for its kind. The others are ignored when it is read, and written as
 * ZooKeeper writes them. The arrays belong to the message, and must not be changed.
 */
public sealed interface QuorumMessage {
    // From learners.

    /**
     * The first message of a follower.
     *
     * @param acceptedEpoch the highest epoch it has promised, a signed 32-bit number
     * @param info who it is
     */
    record FollowerInfo(long acceptedEpoch, LearnerInfo info) implements QuorumMessage {}

    /** The first message of an observer; as {@link FollowerInfo}. */
    record ObserverInfo(long acceptedEpoch, LearnerInfo info) implements QuorumMessage {}

    /**
     * Promises the epoch of a {@link LeaderInfo}.
     *
     * @param lastZxid the last transaction in the learner's log
     * @param currentEpoch the epoch whose history it holds; {@link #ALREADY_ACCEPTED} where it had
     *     promised this epoch before: then it is not compared with the leader's
     */
    record AckEpoch(long lastZxid, int currentEpoch) implements QuorumMessage {
        public static final int ALREADY_ACCEPTED = -1;

        /**
         * Only to a Zabra leader: the voter may have lost acknowledged writes, and relies on the
         * other voters to have them.
         */
        public static final int WITHOUT_HISTORY = -2;
    }

    /**
     * The proposal is durable here; with counter 0, the history up to {@link NewLeader}, or that of
     * {@link UpToDate}, is.
     */
    record Ack(long zxid) implements QuorumMessage {}

    /**
     * A client's request that the leader must order.
     *
     * @param sessionId the client's session
     * @param cxid the request's xid in it
     * @param opCode the operation's number; not checked
     * @param body the request's record
     * @param authInfo who the client is; null in requests that servers make
     */
    record Request(long sessionId, int cxid, int opCode, RequestRecord body, List<Id> authInfo)
            implements QuorumMessage {}

    /**
     * The answer to a {@link Ping}.
     *
     * @param zxid that of the ping
     * @param touches sessions heard from since the last answer
     */
    record PingReply(long zxid, List<SessionTouch> touches) implements QuorumMessage {}

    /** Asks whether a session that came to this learner is alive; it moves here if so. */
    record Revalidate(long sessionId, int timeoutMillis) implements QuorumMessage {}

    // From leaders.

    /**
     * The epoch that the leader proposes.
     *
     * @param epoch a signed 32-bit number
     * @param protocolVersion {@link LearnerInfo#PROTOCOL_VERSION}
     * @param zabra whether both servers are Zabra. Then one {@link Ack}, and one {@link Commit},
     *     stands for all proposals of the epoch up to it. The leader makes a transaction of each
     *     move of a session, and both servers understand Zabra's own messages
     */
    record LeaderInfo(long epoch, int protocolVersion, boolean zabra) implements QuorumMessage {
        /** As ZooKeeper sends it. */
        public LeaderInfo(long epoch, int protocolVersion) {
            this(epoch, protocolVersion, false);
        }
    }

    /** The learner's history is a prefix of what follows, which reaches to {@code zxid}. */
    record Diff(long zxid) implements QuorumMessage {}

    /** The learner must forget what it has after {@code zxid}. */
    record Trunc(long zxid) implements QuorumMessage {}

    /**
     * A whole state follows as raw bytes, behind this message: a snapshot's body, and a signature.
     *
     * @param zxid the last transaction that is certainly inside
     * @param past only between servers of Zabra: the leader's digest at the end of the learner's
     *     history, or at the leader's last transaction before that end. Older releases ignore it
     */
    record Snap(long zxid, PastDigest past) implements QuorumMessage {
        /** As ZooKeeper sends it. */
        public Snap(long zxid) {
            this(zxid, PastDigest.UNKNOWN);
        }
    }

    /**
     * All that belongs to the epoch's initial history was sent.
     *
     * @param epoch a signed 32-bit number
     * @param config text of the leader's last seen config; null to learners of old protocols
     */
    record NewLeader(long epoch, String config) implements QuorumMessage {}

    /** A quorum holds the initial history: serve. */
    record UpToDate() implements QuorumMessage {}

    /**
     * A transaction to log, and to acknowledge. The log, the other servers and the tree get this
     * object, so the transaction is encoded once, and decoded at most once.
     */
    final class Proposal implements QuorumMessage {
        private static final int OBJECT_BYTES = 64;

        private final long zxid;
        private final Slice txn;

        /** Kept here, because the array has left the cache when the window drops it. */
        private final int heapBytes;

        private LoggedTxn decoded;

        /**
         * @param zxid that of the transaction; checked to be
         * @param txn a {@link LoggedTxn}; its header is there, the rest is not checked
         */
        public Proposal(long zxid, Slice txn) {
            this.zxid = zxid;
            this.txn = txn;
            this.heapBytes = Math.toIntExact(OBJECT_BYTES + HeapBytes.ofArray(txn.array().length));
        }

        /** As the other, for a transaction in an array of its own. */
        public Proposal(long zxid, byte[] txn) {
            this(zxid, Slice.of(txn));
        }

        /** A transaction that this server has made, and its bytes. */
        public Proposal(LoggedTxn made, Slice txn) {
            this(made.zxid(), txn);
            decoded = made;
        }

        public long zxid() {
            return zxid;
        }

        /** The heap that this takes while it is not decoded. */
        public long heapBytes() {
            return heapBytes;
        }

        /** Whether it records a refused request. It then changes nothing, and has no digest. */
        public boolean isFailed() {
            return LoggedTxn.isFailed(txn);
        }

        /** The encoded transaction. */
        public Slice txn() {
            return txn;
        }

        /**
         * The decoded transaction. One thread only.
         *
         * @throws MarshallingException if it cannot be decoded, because of a leader with another
         *     version, or a bug
         */
        public LoggedTxn decoded() {
            if (decoded == null) {
                decoded = LoggedTxn.read(new JuteReader(txn));
            }
            return decoded;
        }

        /** The transaction is applied, and only its bytes may still be needed. */
        public void forgetDecoded() {
            decoded = null;
        }
    }

    /** The proposal is history. */
    record Commit(long zxid) implements QuorumMessage {}

    /** The proposal, a new config, is history; what comes next is up to that leader. */
    record CommitAndActivate(long zxid, long designatedLeader) implements QuorumMessage {}

    /** A transaction that is history, for an observer; as in {@link Proposal}. */
    record Inform(long zxid, Slice txn) implements QuorumMessage {}

    /** A new config that is history, for an observer; as in {@link CommitAndActivate}. */
    record InformAndActivate(long zxid, long designatedLeader, Slice txn)
            implements QuorumMessage {}

    /**
     * I live; do you?
     *
     * @param zxid the last proposed
     */
    record Ping(long zxid) implements QuorumMessage {}

    /**
     * The answer to a {@link Revalidate}.
     *
     * @param zxid the transaction that records the move, or {@link #NO_ZXID}
     * @param awaitsCommit whether the client's timeout is longer than the committed one, so that it
     *     may be answered only after that transaction
     */
    record Revalidated(long sessionId, boolean valid, long zxid, boolean awaitsCommit)
            implements QuorumMessage {
        public static final long NO_ZXID = -1;

        /** As ZooKeeper sends it. */
        public Revalidated(long sessionId, boolean valid) {
            this(sessionId, valid, NO_ZXID, false);
        }
    }

    /** All that was committed before the learner's oldest unanswered sync request was sent. */
    record Sync() implements QuorumMessage {}

    // Only between servers of Zabra.

    /**
     * From a leader that is about to hand over, and still leads: that server will be its successor.
     * Tells a follower to reserve the epoch for the successor, connect, and answer with {@link
     * Prepared}.
     *
     * @param epoch of the successor, a signed 32-bit number
     */
    record Prepare(long successor, long epoch) implements QuorumMessage {}

    /** The epoch of {@link Prepare} is on this learner's disk, promised to nobody else. */
    record Prepared(long epoch) implements QuorumMessage {}

    /**
     * The leader's last word: it leads no more, and that server is to lead next. All that it ever
     * proposed was committed, and sent before this; what else it was asked it has forgotten.
     *
     * @param successor who leads next; perhaps the same server in a new epoch
     * @param zxid the last transaction
     * @param round of election in which the successor counts as elected
     */
    record HandOver(long successor, long zxid, long round, Cause cause) implements QuorumMessage {
        /** Why the successor leads. The position is the code. */
        public enum Cause {
            /** The leader cannot go on: it stops, has no vote or no zxids, or a slow disk. */
            NEED,
            /** The successor has a higher {@link LeaderPreference}. The old leader follows it. */
            PREFERENCE,
            /** An administrator has chosen the successor. The old leader follows it. */
            CHOICE
        }

        public HandOver(long successor, long zxid, long round) {
            this(successor, zxid, round, Cause.NEED);
        }
    }

    /**
     * From a learner, for an administrator: hand over to that server.
     *
     * @param dryRun whether the leader only answers
     */
    record MoveLeader(long successor, boolean dryRun) implements QuorumMessage {}

    /**
     * The answer to the oldest unanswered {@link MoveLeader}.
     *
     * @param server the server that the verdict is about
     * @param detail what a probe of that server has found, for operators; else empty
     */
    record MoveAnswer(MoveVerdict verdict, long server, String detail) implements QuorumMessage {
        public MoveAnswer(MoveVerdict verdict, long server) {
            this(verdict, server, "");
        }
    }

    /**
     * From a leader: open a new connection to the quorum port of that server, and answer with
     * {@link Probed}. A probe changes nothing.
     *
     * @param round tells the answers to different probes apart
     * @param target a server, {@link #DISK}, or a result of {@link #electionPort}
     */
    record Probe(long round, long target) implements QuorumMessage {
        /** Instead of a server: write the accepted epoch to the disk again. */
        public static final long DISK = -1;

        /** The target for a server's election port. The function is its own inverse. */
        public static long electionPort(long sid) {
            return DISK - 1 - sid;
        }
    }

    /**
     * The answer to a {@link Probe}.
     *
     * @param problem why the probe has failed, for operators; empty if it has succeeded
     */
    record Probed(long round, long target, String problem) implements QuorumMessage {
        /**
         * The problem if the target would refuse the server that has probed it. A leader compares
         * this text, so it is part of the protocol.
         */
        public static final String NOT_ADMITTED =
                "member.admit=listed refuses the connection. The log of the refusing server says"
                        + " why";
    }

    /**
     * The last message of a learner that was asked to stop. It changes nothing: without it the
     * leader could not tell a planned stop from a crash.
     */
    record Leaving() implements QuorumMessage {}

    /**
     * The only message of a voter that waits without data, to a voter whose vote has {@linkplain
     * Notification#offeredZxid offered} its tree. A {@link Snap} and the tree follow, or the link
     * closes.
     */
    record CopyRequest(LearnerInfo info) implements QuorumMessage {}

    // Only from a leader to a learner that has offered heartbeats in its LearnerInfo.

    /**
     * Switches the fast failover on or off. The first one comes before {@link UpToDate}. A leader
     * repeats the last one while it is too busy to send pings.
     *
     * @param intervalMillis between the leader's pings; 0 while some learner does not support it
     */
    record Heartbeats(int intervalMillis) implements QuorumMessage {}

    /**
     * The answer to each {@link PingReply}.
     *
     * @param ageMillis this long before the reply arrived, a quorum still followed this leader
     */
    record Lease(int ageMillis) implements QuorumMessage {}

    /** The CRC32C of the last change that both have. Follows {@link Diff} or {@link Trunc}. */
    record Checksum(long zxid, int crc) implements QuorumMessage {}
}
