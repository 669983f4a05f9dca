package zabra.protocol.quorum;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.Checksum;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.CommitAndActivate;
import zabra.protocol.quorum.QuorumMessage.CopyRequest;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.FollowerInfo;
import zabra.protocol.quorum.QuorumMessage.HandOver;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;
import zabra.protocol.quorum.QuorumMessage.Inform;
import zabra.protocol.quorum.QuorumMessage.InformAndActivate;
import zabra.protocol.quorum.QuorumMessage.LeaderInfo;
import zabra.protocol.quorum.QuorumMessage.Lease;
import zabra.protocol.quorum.QuorumMessage.Leaving;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.ObserverInfo;
import zabra.protocol.quorum.QuorumMessage.Ping;
import zabra.protocol.quorum.QuorumMessage.PingReply;
import zabra.protocol.quorum.QuorumMessage.Prepare;
import zabra.protocol.quorum.QuorumMessage.Prepared;
import zabra.protocol.quorum.QuorumMessage.Probe;
import zabra.protocol.quorum.QuorumMessage.Probed;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.quorum.QuorumMessage.Request;
import zabra.protocol.quorum.QuorumMessage.Revalidate;
import zabra.protocol.quorum.QuorumMessage.Revalidated;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.quorum.QuorumMessage.Sync;
import zabra.protocol.quorum.QuorumMessage.Trunc;
import zabra.protocol.quorum.QuorumMessage.UpToDate;
import zabra.protocol.txn.LongMessages;
import zabra.protocol.txn.MembershipTxn;
import zabra.protocol.txn.PastDigest;
import zabra.protocol.txn.RequestRecord;

/**
 * The bytes of messages on the leader port. A packet is {@code int type, long zxid, buffer data,
 * vector of Id}; nothing says its length, {@link QuorumDecoder} finds it. An epoch travels as the
 * zxid of its start.
 *
 * <p>Two types serve both directions and are told apart by their data: PING (none from the leader)
 * and REVALIDATE (12 bytes ask, 9 answer).
 */
public final class QuorumCodec {
    private static final int TXN_HEADER_LENGTH = 32;
    private static final int TXN_ZXID_OFFSET = 12;
    private static final int REQUEST_HEADER_LENGTH = 16;
    private static final int TOUCH_LENGTH = 12;
    private static final int REVALIDATE_LENGTH = 12;
    private static final int REVALIDATED_LENGTH = 9;

    /** Zabra ends LEADERINFO with {@code ZABRARNG}, {@code ZABRAMOV} and {@code ZABRALDR}. */
    private static final List<Long> LEADER_MARKS =
            List.of(LearnerInfo.FIRST_MARK, 0x5a41_4252_414d_4f56L, 0x5a41_4252_414c_4452L);

    /** Instead of 1 in the answer to REVALIDATE. ZooKeeper reads it as true. */
    private static final byte VALID_AFTER_COMMIT = 2;

    private QuorumCodec() {}

    /** Appends the packet. */
    public static void write(JuteWriter out, QuorumMessage message) {
        write(out, message, JuteWriter::writeBytes);
    }

    /**
     * Appends the packet.
     *
     * @param payload appends the bytes of a request or a transaction. It may also send and clear
     *     what the writer has, and then send these bytes itself
     */
    public static void write(
            JuteWriter out, QuorumMessage message, BiConsumer<JuteWriter, Slice> payload) {
        switch (message) {
            case Request m -> writeRequest(out, m, payload);
            case Proposal m -> writeTxn(out, PacketType.PROPOSAL, m.zxid(), m.txn(), payload);
            case Ack m -> writeEmpty(out, PacketType.ACK, m.zxid());
            case Commit m -> writeEmpty(out, PacketType.COMMIT, m.zxid());
            case Ping m -> writeEmpty(out, PacketType.PING, m.zxid());
            case PingReply m -> writeTouches(out, m);
            case Revalidate m ->
                    end(
                            head(out, PacketType.REVALIDATE, -1)
                                    .writeInt(REVALIDATE_LENGTH)
                                    .writeLong(m.sessionId())
                                    .writeInt(m.timeoutMillis()));
            case Revalidated m ->
                    end(
                            head(out, PacketType.REVALIDATE, m.zxid())
                                    .writeInt(REVALIDATED_LENGTH)
                                    .writeLong(m.sessionId())
                                    .writeByte(validity(m)));
            case Sync m -> writeEmpty(out, PacketType.SYNC, 0);
            case Inform m -> writeTxn(out, PacketType.INFORM, m.zxid(), m.txn(), payload);
            case CommitAndActivate m ->
                    writeLong(out, PacketType.COMMIT_AND_ACTIVATE, m.zxid(), m.designatedLeader());
            case InformAndActivate m ->
                    end(
                            head(out, PacketType.INFORM_AND_ACTIVATE, m.zxid())
                                    .writeInt(Math.addExact(8, m.txn().length()))
                                    .writeLong(m.designatedLeader())
                                    .writeBytes(m.txn()));
            case NewLeader m -> writeNewLeader(out, m);
            case FollowerInfo m ->
                    writeInfo(out, PacketType.FOLLOWER_INFO, m.acceptedEpoch(), m.info());
            case ObserverInfo m ->
                    writeInfo(out, PacketType.OBSERVER_INFO, m.acceptedEpoch(), m.info());
            case UpToDate m -> writeEmpty(out, PacketType.UP_TO_DATE, -1);
            case Diff m -> writeEmpty(out, PacketType.DIFF, m.zxid());
            case Trunc m -> writeEmpty(out, PacketType.TRUNC, m.zxid());
            case Snap m -> writeSnap(out, m);
            case LeaderInfo m -> writeLeaderInfo(out, m);
            case AckEpoch m -> writeInt(out, PacketType.ACK_EPOCH, m.lastZxid(), m.currentEpoch());
            case Prepare m ->
                    writeLong(out, PacketType.PREPARE, Zxid.of(m.epoch(), 0), m.successor());
            case Prepared m -> writeEmpty(out, PacketType.PREPARED, Zxid.of(m.epoch(), 0));
            case HandOver m -> writeHandOver(out, m);
            case MoveLeader m ->
                    writeMove(out, PacketType.MOVE_LEADER, m.successor(), m.dryRun() ? 1 : 0, "");
            case MoveAnswer m ->
                    writeMove(
                            out, PacketType.MOVE_ANSWER, m.server(), m.verdict().code, m.detail());
            case Probe m -> writeProbe(out, PacketType.PROBE, m.round(), m.target(), "");
            case Probed m -> writeProbe(out, PacketType.PROBED, m.round(), m.target(), m.problem());
            case CopyRequest m -> writeInfo(out, PacketType.COPY_REQUEST, 0, m.info());
            case Leaving _ -> writeEmpty(out, PacketType.LEAVING, -1);
            case Heartbeats m -> writeInt(out, PacketType.HEARTBEATS, -1, m.intervalMillis());
            case Lease m -> writeInt(out, PacketType.LEASE, -1, m.ageMillis());
            case Checksum m -> writeInt(out, PacketType.CHECKSUM, m.zxid(), m.crc());
        }
    }

    private static void writeHandOver(JuteWriter out, HandOver message) {
        boolean hasCause = message.cause() != HandOver.Cause.NEED;
        head(out, PacketType.HAND_OVER, message.zxid())
                .writeInt(hasCause ? 20 : 16)
                .writeLong(message.successor())
                .writeLong(message.round());
        if (hasCause) {
            out.writeInt(code(message.cause()));
        }
        end(out);
    }

    private static void writeMove(
            JuteWriter out, PacketType type, long server, int code, String text) {
        byte[] rest = text.getBytes(StandardCharsets.UTF_8);
        head(out, type, -1).writeInt(12 + rest.length).writeInt(code).writeLong(server);
        end(out.writeBytes(Slice.of(rest)));
    }

    private static void writeProbe(
            JuteWriter out, PacketType type, long round, long target, String text) {
        byte[] rest = text.getBytes(StandardCharsets.UTF_8);
        head(out, type, round).writeInt(8 + rest.length).writeLong(target);
        end(out.writeBytes(Slice.of(rest)));
    }

    private static byte validity(Revalidated answer) {
        return answer.awaitsCommit() ? VALID_AFTER_COMMIT : (byte) (answer.valid() ? 1 : 0);
    }

    private static void writeTouches(JuteWriter out, PingReply reply) {
        head(out, PacketType.PING, reply.zxid())
                .writeInt(Math.multiplyExact(TOUCH_LENGTH, reply.touches().size()));
        for (SessionTouch touch : reply.touches()) {
            touch.write(out);
        }
        end(out);
    }

    private static void writeNewLeader(JuteWriter out, NewLeader message) {
        String config = message.config();
        end(
                head(out, PacketType.NEW_LEADER, Zxid.of(message.epoch(), 0))
                        .writeBuffer(
                                config == null ? null : config.getBytes(StandardCharsets.UTF_8)));
    }

    private static void writeLeaderInfo(JuteWriter out, LeaderInfo message) {
        List<Long> marks = message.zabra() ? LEADER_MARKS : List.of();
        head(out, PacketType.LEADER_INFO, Zxid.of(message.epoch(), 0))
                .writeInt(4 + marks.size() * LearnerInfo.MARK_LENGTH)
                .writeInt(message.protocolVersion());
        marks.forEach(out::writeLong);
        end(out);
    }

    private static JuteWriter head(JuteWriter out, PacketType type, long zxid) {
        return out.writeInt(type.code()).writeLong(zxid);
    }

    /** No identities. */
    private static void end(JuteWriter out) {
        out.writeInt(-1);
    }

    private static void writeSnap(JuteWriter out, Snap snap) {
        if (snap.past().equals(PastDigest.UNKNOWN)) {
            writeEmpty(out, PacketType.SNAP, snap.zxid());
            return;
        }
        head(out, PacketType.SNAP, snap.zxid()).writeInt(2 * Long.BYTES);
        end(out.writeLong(snap.past().zxid()).writeLong(snap.past().digest()));
    }

    private static PastDigest pastDigest(JuteReader data) {
        return data == null || data.remaining() < 2 * Long.BYTES
                ? PastDigest.UNKNOWN
                : new PastDigest(data.readLong(), data.readLong());
    }

    private static void writeEmpty(JuteWriter out, PacketType type, long zxid) {
        head(out, type, zxid).writeInt(-1).writeInt(-1);
    }

    private static void writeInt(JuteWriter out, PacketType type, long zxid, int value) {
        end(head(out, type, zxid).writeInt(Integer.BYTES).writeInt(value));
    }

    private static void writeLong(JuteWriter out, PacketType type, long zxid, long value) {
        end(head(out, type, zxid).writeInt(Long.BYTES).writeLong(value));
    }

    private static void writeTxn(
            JuteWriter out,
            PacketType type,
            long zxid,
            Slice txn,
            BiConsumer<JuteWriter, Slice> payload) {
        payload.accept(head(out, type, zxid).writeInt(txn.length()), txn);
        end(out);
    }

    private static void writeInfo(JuteWriter out, PacketType type, long epoch, LearnerInfo info) {
        head(out, type, Zxid.of(epoch, 0));
        info.write(out);
        end(out);
    }

    private static void writeRequest(
            JuteWriter out, Request request, BiConsumer<JuteWriter, Slice> payload) {
        Slice body = request.body().bytes();
        head(out, PacketType.REQUEST, -1)
                .writeInt(Math.addExact(REQUEST_HEADER_LENGTH, body.length()))
                .writeLong(request.sessionId())
                .writeInt(request.cxid())
                .writeInt(request.opCode());
        payload.accept(out, body);
        List<Id> authInfo = request.authInfo();
        if (authInfo == null) {
            end(out);
            return;
        }
        out.writeInt(authInfo.size());
        for (Id id : authInfo) {
            id.write(out);
        }
    }

    /**
     * Reads one packet; bytes behind it are left unread.
     *
     * @throws MarshallingException where it is none, or not all there
     */
    public static QuorumMessage read(JuteReader in) {
        return read(in, false);
    }

    /**
     * @param keep whether the message may keep the reader's array instead of a copy
     */
    static QuorumMessage read(JuteReader in, boolean keep) {
        int code = in.readInt();
        PacketType type = PacketType.of(code);
        if (type == null) {
            throw new MarshallingException("quorum packet of type " + code);
        }
        long zxid = in.readLong();
        int length = in.readLength();
        JuteReader data = null;
        if (length >= 0) {
            data = new JuteReader().wrap(in.array(), in.position(), length);
            in.skip(length);
        }
        List<Id> authInfo = in.readVector(QuorumCodec::readId);
        return read(type, zxid, data, authInfo, keep);
    }

    private static Id readId(JuteReader in) {
        Id id = Id.read(in);
        if (id.scheme() == null || id.id() == null) {
            throw new MarshallingException("request of " + id);
        }
        return id;
    }

    private static QuorumMessage read(
            PacketType type, long zxid, JuteReader data, List<Id> authInfo, boolean keep) {
        return switch (type) {
            case REQUEST -> {
                JuteReader request = need(data, type);
                yield new Request(
                        request.readLong(),
                        request.readInt(),
                        request.readInt(),
                        record(request, keep),
                        authInfo);
            }
            case PROPOSAL -> new Proposal(zxid, txn(data, type, zxid, keep));
            case ACK -> new Ack(zxid);
            case COMMIT -> new Commit(zxid);
            case PING -> data == null ? new Ping(zxid) : new PingReply(zxid, touches(data));
            case REVALIDATE -> revalidate(need(data, type), zxid);
            case SYNC -> new Sync();
            case INFORM -> new Inform(zxid, txn(data, type, zxid, keep));
            case COMMIT_AND_ACTIVATE -> new CommitAndActivate(zxid, need(data, type).readLong());
            case NEW_LEADER -> new NewLeader(Zxid.epoch(zxid), data == null ? null : text(data));
            case FOLLOWER_INFO -> new FollowerInfo(Zxid.epoch(zxid), LearnerInfo.read(data));
            case UP_TO_DATE -> new UpToDate();
            case DIFF -> new Diff(zxid);
            case TRUNC -> new Trunc(zxid);
            case SNAP -> new Snap(zxid, pastDigest(data));
            case OBSERVER_INFO -> new ObserverInfo(Zxid.epoch(zxid), LearnerInfo.read(data));
            case LEADER_INFO -> {
                int protocolVersion = need(data, type).readInt();
                boolean zabra =
                        LEADER_MARKS.stream().allMatch(mark -> LearnerInfo.hasMark(data, mark));
                yield new LeaderInfo(Zxid.epoch(zxid), protocolVersion, zabra);
            }
            case ACK_EPOCH -> new AckEpoch(zxid, need(data, type).readInt());
            case INFORM_AND_ACTIVATE -> {
                long designatedLeader = need(data, type).readLong();
                yield new InformAndActivate(zxid, designatedLeader, txn(data, type, zxid, keep));
            }
            case PREPARE -> new Prepare(need(data, type).readLong(), Zxid.epoch(zxid));
            case PREPARED -> new Prepared(Zxid.epoch(zxid));
            case HAND_OVER -> handOver(need(data, type), zxid);
            case MOVE_LEADER -> {
                boolean dryRun = need(data, type).readInt() != 0;
                yield new MoveLeader(data.readLong(), dryRun);
            }
            case MOVE_ANSWER ->
                    new MoveAnswer(
                            constant(MoveVerdict.values(), each -> each.code, need(data, type)),
                            data.readLong(),
                            text(data));
            case PROBE -> new Probe(zxid, need(data, type).readLong());
            case PROBED -> new Probed(zxid, need(data, type).readLong(), text(data));
            case COPY_REQUEST -> new CopyRequest(LearnerInfo.read(data));
            case LEAVING -> new Leaving();
            case HEARTBEATS -> new Heartbeats(millis(data, type));
            case LEASE -> new Lease(millis(data, type));
            case CHECKSUM -> new Checksum(zxid, need(data, type).readInt());
        };
    }

    private static HandOver handOver(JuteReader data, long zxid) {
        long successor = data.readLong();
        long round = data.readLong();
        HandOver.Cause cause =
                data.remaining() < Integer.BYTES
                        ? HandOver.Cause.NEED
                        : constant(HandOver.Cause.values(), QuorumCodec::code, data);
        return new HandOver(successor, zxid, round, cause);
    }

    @SuppressWarnings(
            "EnumOrdinal") // These enums say that their order is fixed, and a test pins it.
    private static int code(Enum<?> constant) {
        return constant.ordinal();
    }

    private static <T> T constant(T[] constants, ToIntFunction<T> codes, JuteReader data) {
        int code = data.readInt();
        for (T constant : constants) {
            if (codes.applyAsInt(constant) == code) {
                return constant;
            }
        }
        throw new MarshallingException("quorum packet with the unknown code " + code);
    }

    private static RequestRecord record(JuteReader in, boolean keep) {
        return keep
                ? RequestRecord.adopt(in.array(), in.position(), in.remaining())
                : RequestRecord.copyOf(in.array(), in.position(), in.remaining());
    }

    private static JuteReader need(JuteReader data, PacketType type) {
        if (data == null) {
            throw new MarshallingException(type + " without data");
        }
        return data;
    }

    private static int millis(JuteReader data, PacketType type) {
        int millis = need(data, type).readInt();
        if (millis < 0) {
            throw new MarshallingException(type + " of " + millis + " ms");
        }
        return millis;
    }

    private static String text(JuteReader data) {
        return new String(data.array(), data.position(), data.remaining(), StandardCharsets.UTF_8);
    }

    /** Logged and committed under the packet's zxid, it must be the one that the record holds. */
    private static Slice txn(JuteReader data, PacketType type, long zxid, boolean keep) {
        int length = need(data, type).remaining();
        if (length < TXN_HEADER_LENGTH) {
            throw new MarshallingException(type + " with a transaction of " + length + " bytes");
        }
        int from = data.position();
        data.skip(TXN_ZXID_OFFSET);
        long inside = data.readLong();
        if (inside != zxid) {
            throw new MarshallingException(
                    type
                            + " "
                            + Zxid.toString(zxid)
                            + " with transaction "
                            + Zxid.toString(inside));
        }
        Slice whole =
                keep && LongMessages.fills(data.array(), length)
                        ? new Slice(data.array(), from, length)
                        : Slice.of(Arrays.copyOfRange(data.array(), from, from + length));
        // The replica decodes a reconfig when it arrives. A damaged one must only close the
        // connection.
        MembershipTxn.text(whole);
        return whole;
    }

    private static List<SessionTouch> touches(JuteReader data) {
        if (data.remaining() % TOUCH_LENGTH != 0) {
            throw new MarshallingException("ping reply of " + data.remaining() + " bytes");
        }
        List<SessionTouch> touches = new ArrayList<>(data.remaining() / TOUCH_LENGTH);
        while (data.remaining() > 0) {
            touches.add(SessionTouch.read(data));
        }
        return touches;
    }

    private static QuorumMessage revalidate(JuteReader data, long zxid) {
        return switch (data.remaining()) {
            case REVALIDATE_LENGTH -> new Revalidate(data.readLong(), data.readInt());
            case REVALIDATED_LENGTH -> {
                long sessionId = data.readLong();
                byte validity = data.readByte();
                yield new Revalidated(
                        sessionId, validity != 0, zxid, validity == VALID_AFTER_COMMIT);
            }
            default ->
                    throw new MarshallingException(
                            "revalidation of " + data.remaining() + " bytes");
        };
    }
}
