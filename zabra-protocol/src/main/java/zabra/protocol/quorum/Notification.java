package zabra.protocol.quorum;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;

/**
 * A vote, as a server tells it to another on the election port. Sent in a frame: an int, 1 … {@link
 * #FRAME_LENGTH_MAX}, the length of the body; then the body:
 *
 * <pre>
 *  0 int  state             0 LOOKING, 1 FOLLOWING, 2 LEADING, 3 OBSERVING
 *  4 long leader
 * 12 long zxid
 * 20 long electionEpoch     a body of 28 bytes ends here
 * 28 long peerEpoch         in one of 40 bytes, four without meaning follow
 * 36 int  version           2; of another version above 1, read alike
 * 40 int  n                 from version 2
 * 44 n    config, UTF-8
 *    int  m                 only from Zabra, and only while a change of the members is open;
 *    m    proposed, UTF-8   ZooKeeper passes over it
 *    long ZABRAQRY          only in a query; m is then -1 if no change is open
 *    long ZABRAKPR          only with keeper.extensions; m is -1 in the same way
 *    long ZABRAFST          only if failover.timeoutMs is above 0; m is -1 in the same way
 *    long ZABRAEMP          only from a server without data of its own; m is -1 in the same way
 *    long ZABRARST          only from a server that a restore has left; m is -1 in the same way
 *    long ZABRAENS, long id only if the sender's data has an id; m is -1 in the same way
 *    long ZABRASNP, long zxid only from a server without its log; m is -1 in the same way
 *    long ZABRACPY, long zxid only from a server that offers its tree; m is -1 in the same way
 * </pre>
 *
 * @param state what the sender does
 * @param leader the sid it votes for; {@link Long#MIN_VALUE} where it may not vote
 * @param zxid the last transaction of that server
 * @param electionEpoch the sender's round of election
 * @param peerEpoch the current epoch of that server
 * @param version 0 for the two old bodies
 * @param config the text of the sender's committed config; null below version 2
 * @param proposed the text of a later config that the sender has logged, and that is not committed
 *     as far as it knows; null without one
 * @param marks what a Zabra server adds
 * @param data what a Zabra server says about its own files
 */
public record Notification(
        PeerState state,
        long leader,
        long zxid,
        long electionEpoch,
        long peerEpoch,
        int version,
        String config,
        String proposed,
        Set<Mark> marks,
        Data data)
        implements ElectionMessage {
    /** The longest body. A longer one, or an empty one, costs its sender the connection. */
    public static final int FRAME_LENGTH_MAX = 524_288;

    public static final long NO_SNAPSHOT = -1;

    /** The version that is sent. */
    public static final int VERSION = 2;

    /** The id of the ensemble follows this mark. */
    private static final long ID_MARK = 0x5a41_4252_4145_4e53L;

    /** The zxid of a snapshot follows this mark. */
    private static final long SNAPSHOT_MARK = 0x5a41_4252_4153_4e50L;

    /** The zxid of an offered tree follows this mark. */
    private static final long OFFER_MARK = 0x5a41_4252_4143_5059L;

    private static final int LENGTH_28 = 28;
    private static final int LENGTH_40 = 40;

    /** What a Zabra server may add to a notification, in the order on the wire. */
    public enum Mark {
        /** The sender asks for an answer, because its leader or its followers are silent. */
        QUERY(0x5a41_4252_4151_5259L),
        /** The sender accepts ClickHouse Keeper's requests. */
        KEEPER(0x5a41_4252_414b_5052L),
        /** The sender has the fast failover. */
        FAST_FAILOVER(0x5a41_4252_4146_5354L),
        /** The sender has no data that could count, although its vote has an epoch. */
        EMPTY(0x5a41_4252_4145_4d50L),

        /** The sender has the history that a restore has left. */
        RESTORED(0x5a41_4252_4152_5354L);

        private final long bytes;

        Mark(long bytes) {
            this.bytes = bytes;
        }
    }

    /**
     * @param ensembleId the id in the sender's data; 0 for none
     * @param snapshotZxid the newest snapshot of a sender that has lost its log; otherwise {@link
     *     #NO_SNAPSHOT}
     * @param offeredZxid the end of the tree that the sender would give for a {@link
     *     QuorumMessage.CopyRequest}; otherwise {@link #NO_SNAPSHOT}
     */
    public record Data(long ensembleId, long snapshotZxid, long offeredZxid) {
        static final Data UNKNOWN = new Data(0, NO_SNAPSHOT, NO_SNAPSHOT);
    }

    public Notification {
        Set<Mark> copy = EnumSet.noneOf(Mark.class);
        copy.addAll(marks);
        marks = Collections.unmodifiableSet(copy);
    }

    /** A notification without a proposed config. */
    public Notification(
            PeerState state,
            long leader,
            long zxid,
            long electionEpoch,
            long peerEpoch,
            int version,
            String config) {
        this(
                state,
                leader,
                zxid,
                electionEpoch,
                peerEpoch,
                version,
                config,
                null,
                Set.of(),
                Data.UNKNOWN);
    }

    /** A notification of today's version, without a proposed config. */
    public static Notification of(
            PeerState state,
            long leader,
            long zxid,
            long electionEpoch,
            long peerEpoch,
            String config) {
        return new Notification(state, leader, zxid, electionEpoch, peerEpoch, VERSION, config);
    }

    /** The same with a proposed config, or without one if it is null. */
    public Notification withProposed(String text) {
        return new Notification(
                state, leader, zxid, electionEpoch, peerEpoch, version, config, text, marks, data);
    }

    public Notification withEnsembleId(long id) {
        return with(new Data(id, snapshotZxid(), offeredZxid()));
    }

    public Notification withSnapshot(long snapshot) {
        return with(new Data(ensembleId(), snapshot, offeredZxid()));
    }

    public Notification withOffer(long offered) {
        return with(new Data(ensembleId(), snapshotZxid(), offered));
    }

    private Notification with(Data other) {
        return new Notification(
                state,
                leader,
                zxid,
                electionEpoch,
                peerEpoch,
                version,
                config,
                proposed,
                marks,
                other);
    }

    public Notification asQuery() {
        return with(Mark.QUERY);
    }

    public Notification withKeeper() {
        return with(Mark.KEEPER);
    }

    public Notification withFastFailover() {
        return with(Mark.FAST_FAILOVER);
    }

    public Notification withEmpty() {
        return with(Mark.EMPTY);
    }

    public Notification asRestored() {
        return with(Mark.RESTORED);
    }

    private Notification with(Mark mark) {
        Set<Mark> more = EnumSet.of(mark);
        more.addAll(marks);
        return new Notification(
                state,
                leader,
                zxid,
                electionEpoch,
                peerEpoch,
                version,
                config,
                proposed,
                more,
                data);
    }

    public long ensembleId() {
        return data.ensembleId;
    }

    public long snapshotZxid() {
        return data.snapshotZxid;
    }

    public long offeredZxid() {
        return data.offeredZxid;
    }

    public boolean query() {
        return marks.contains(Mark.QUERY);
    }

    public boolean keeper() {
        return marks.contains(Mark.KEEPER);
    }

    public boolean fastFailover() {
        return marks.contains(Mark.FAST_FAILOVER);
    }

    public boolean restored() {
        return marks.contains(Mark.RESTORED);
    }

    public boolean empty() {
        return marks.contains(Mark.EMPTY);
    }

    /** Whether the sender looks for a leader, and has not had one since its process began. */
    public boolean isFirstAfterStart() {
        return state == PeerState.LOOKING && electionEpoch <= 1;
    }

    /**
     * Writes the frame, length and body.
     *
     * @throws IllegalStateException for another version than {@link #VERSION}: those are only read
     */
    public void write(JuteWriter out) {
        if (version != VERSION || config == null) {
            throw new IllegalStateException("cannot send " + this);
        }
        int mark = out.beginFrame();
        out.writeInt(state.code())
                .writeLong(leader)
                .writeLong(zxid)
                .writeLong(electionEpoch)
                .writeLong(peerEpoch)
                .writeInt(version)
                .writeBuffer(config.getBytes(StandardCharsets.UTF_8));
        if (proposed != null || !marks.isEmpty() || !data.equals(Data.UNKNOWN)) {
            out.writeString(proposed);
        }
        for (Mark each : Mark.values()) {
            if (marks.contains(each)) {
                out.writeLong(each.bytes);
            }
        }
        if (ensembleId() != 0) {
            out.writeLong(ID_MARK).writeLong(ensembleId());
        }
        if (snapshotZxid() >= 0) {
            out.writeLong(SNAPSHOT_MARK).writeLong(snapshotZxid());
        }
        if (offeredZxid() >= 0) {
            out.writeLong(OFFER_MARK).writeLong(offeredZxid());
        }
        int length = out.position() - mark - 4;
        if (length > FRAME_LENGTH_MAX) {
            throw new IllegalStateException("notification of " + length + " bytes");
        }
        out.endFrame(mark);
    }

    /**
     * Reads a body, which is all that the reader has. Whatever else follows the config is passed
     * over.
     *
     * @throws MarshallingException where it is none: the notification is dropped, the connection
     *     goes on
     */
    public static Notification read(JuteReader in) {
        int length = in.remaining();
        if (length < LENGTH_28) {
            throw new MarshallingException("notification of " + length + " bytes");
        }
        int code = in.readInt();
        PeerState state = PeerState.of(code);
        if (state == null) {
            throw new MarshallingException("notification of a server in state " + code);
        }
        long leader = in.readLong();
        long zxid = in.readLong();
        long electionEpoch = in.readLong();
        if (length == LENGTH_28) {
            return new Notification(state, leader, zxid, electionEpoch, zxid >> 32, 0, null);
        }
        long peerEpoch = in.readLong();
        int version = length == LENGTH_40 ? 0 : in.readInt();
        String config = version > 1 ? readConfig(in) : null;
        String proposed = version > 1 ? readProposed(in) : null;
        Set<Mark> marks = EnumSet.noneOf(Mark.class);
        long id = 0;
        long snapshot = NO_SNAPSHOT;
        long offered = NO_SNAPSHOT;
        while (version > 1 && in.remaining() >= Long.BYTES) {
            long bytes = in.readLong();
            Arrays.stream(Mark.values()).filter(each -> each.bytes == bytes).forEach(marks::add);
            if (bytes == ID_MARK && in.remaining() >= Long.BYTES) {
                id = in.readLong();
            } else if (bytes == SNAPSHOT_MARK && in.remaining() >= Long.BYTES) {
                snapshot = in.readLong();
            } else if (bytes == OFFER_MARK && in.remaining() >= Long.BYTES) {
                offered = in.readLong();
            }
        }
        return new Notification(
                state,
                leader,
                zxid,
                electionEpoch,
                peerEpoch,
                version,
                config,
                proposed,
                marks,
                new Data(id, snapshot, offered));
    }

    private static String readConfig(JuteReader in) {
        String config = in.readString();
        if (config == null) {
            throw new MarshallingException("notification with a config of length -1");
        }
        return config;
    }

    private static String readProposed(JuteReader in) {
        if (in.remaining() == 0) {
            return null;
        }
        try {
            return in.readString();
        } catch (MarshallingException e) {
            // Something else follows the config. The vote counts without it.
            return null;
        }
    }
}
