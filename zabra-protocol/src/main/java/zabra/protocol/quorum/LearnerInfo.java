package zabra.protocol.quorum;

import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;

/**
 * Who a learner is, in its first message. Older learners say less: of 20 bytes, the first 12 or 8,
 * or nothing. Bytes beyond the 20th are passed over by ZooKeeper; Zabra says in them what it offers
 * beyond ZooKeeper's protocol.
 *
 * @param form how much it says
 * @param sid its server number; 0, without meaning, for {@link Form#NOTHING}
 * @param protocolVersion {@link #PROTOCOL_VERSION}; 1 where it is not said
 * @param configVersion of its committed config; 0 where it is not said
 * @param zabra whether the learner is Zabra, which has all of Zabra's additions to the protocol
 * @param heartbeats whether it offers {@link QuorumMessage.Heartbeats}, for the fast failover
 * @param preference {@link LeaderPreference#NORMAL} for ZooKeeper
 */
public record LearnerInfo(
        Form form,
        long sid,
        int protocolVersion,
        long configVersion,
        boolean zabra,
        boolean heartbeats,
        LeaderPreference preference) {
    /** What both sides speak; an older learner gets the handshake of before ZAB 1.0. */
    public static final int PROTOCOL_VERSION = 0x10000;

    /** How much it says. */
    public enum Form {
        /** An observer without a number; the leader gives it a negative one. */
        NOTHING,
        SID,
        SID_AND_VERSION,
        FULL
    }

    private static final int SID_LENGTH = 8;
    private static final int SID_AND_VERSION_LENGTH = 12;
    private static final int FULL_LENGTH = 20;

    /** The first mark of Zabra: {@code ZABRARNG}. */
    static final long FIRST_MARK = 0x5a41_4252_4152_4e47L;

    /** Between the first mark and the preference: {@code ZABRAHBT}. */
    private static final long HEARTBEATS_MARK = 0x5a41_4252_4148_4254L;

    /** Behind the preference: {@code ZABRAPRB}. */
    private static final long LAST_MARK = 0x5a41_4252_4150_5242L;

    static final int MARK_LENGTH = 8;

    public LearnerInfo(Form form, long sid, int protocolVersion, long configVersion) {
        this(form, sid, protocolVersion, configVersion, false, false, LeaderPreference.NORMAL);
    }

    /** What ZooKeeper sends today. */
    public static LearnerInfo of(long sid, long configVersion) {
        return new LearnerInfo(Form.FULL, sid, PROTOCOL_VERSION, configVersion);
    }

    /** What Zabra sends. */
    public static LearnerInfo ofZabra(
            long sid, long configVersion, boolean heartbeats, LeaderPreference preference) {
        return new LearnerInfo(
                Form.FULL, sid, PROTOCOL_VERSION, configVersion, true, heartbeats, preference);
    }

    /** Whether it has a sid at all. */
    public boolean hasSid() {
        return form != Form.NOTHING;
    }

    /** Writes it with its length. */
    void write(JuteWriter out) {
        switch (form) {
            case NOTHING -> out.writeInt(-1);
            case SID -> out.writeInt(SID_LENGTH).writeLong(sid);
            case SID_AND_VERSION ->
                    out.writeInt(SID_AND_VERSION_LENGTH).writeLong(sid).writeInt(protocolVersion);
            case FULL -> {
                int marks = zabra ? (heartbeats ? 4 : 3) : 0;
                out.writeInt(FULL_LENGTH + marks * MARK_LENGTH)
                        .writeLong(sid)
                        .writeInt(protocolVersion)
                        .writeLong(configVersion);
                if (zabra) {
                    out.writeLong(FIRST_MARK);
                    if (heartbeats) {
                        out.writeLong(HEARTBEATS_MARK);
                    }
                    out.writeLong(preference.mark()).writeLong(LAST_MARK);
                }
            }
        }
    }

    /** Reads what is in {@code data}, all of it; null is {@link Form#NOTHING}. */
    static LearnerInfo read(JuteReader data) {
        if (data == null) {
            return new LearnerInfo(Form.NOTHING, 0, 1, 0);
        }
        int length = data.remaining();
        if (length < SID_LENGTH) {
            throw new MarshallingException("learner info of " + length + " bytes");
        }
        long sid = data.readLong();
        if (length < SID_AND_VERSION_LENGTH) {
            return new LearnerInfo(Form.SID, sid, 1, 0);
        }
        int protocolVersion = data.readInt();
        if (length < FULL_LENGTH) {
            return new LearnerInfo(Form.SID_AND_VERSION, sid, protocolVersion, 0);
        }
        long configVersion = data.readLong();
        long second = hasMark(data, FIRST_MARK) ? nextMark(data) : 0;
        boolean heartbeats = second == HEARTBEATS_MARK;
        long mark = heartbeats ? nextMark(data) : second;
        for (LeaderPreference preference : LeaderPreference.values()) {
            if (preference.mark() == mark && hasMark(data, LAST_MARK)) {
                return new LearnerInfo(
                        Form.FULL,
                        sid,
                        protocolVersion,
                        configVersion,
                        true,
                        heartbeats,
                        preference);
            }
        }
        return new LearnerInfo(Form.FULL, sid, protocolVersion, configVersion);
    }

    /** 0 at the end of the data. */
    private static long nextMark(JuteReader data) {
        return data.remaining() >= MARK_LENGTH ? data.readLong() : 0;
    }

    /** Whether the mark is what comes next. */
    static boolean hasMark(JuteReader data, long mark) {
        return nextMark(data) == mark;
    }
}
