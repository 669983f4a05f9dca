package zabra.protocol.quorum;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;

/**
 * A ping, its reply or a lease that travels on the election connection, because data delays the
 * link between a leader and its learner. The frame is that of a {@link Notification}:
 *
 * <pre>
 *  0 int  kind     "ZLS" and 1 for a ping, 2 for a reply, 3 for a lease
 *  4 long epoch
 * 12 long round
 * 20 int  n        a lease: its age. A reply: the number of sessions. A ping: 0
 * 24 n    sessions only in a reply: long id, int timeout
 * </pre>
 *
 * A notification has the sender's state in place of the kind. ZooKeeper drops a frame with an
 * unknown state, and keeps the connection.
 */
public sealed interface LeaseMessage extends ElectionMessage {
    int PING = 0x5a4c_5301;
    int REPLY = 0x5a4c_5302;
    int LEASE = 0x5a4c_5303;

    /** The epoch of the leader. */
    long epoch();

    /** Writes one frame, or several for a long reply. */
    void write(JuteWriter out);

    /**
     * From the leader.
     *
     * @param round the number of this ping in the epoch, from 1
     */
    record Ping(long epoch, long round) implements LeaseMessage {
        @Override
        public void write(JuteWriter out) {
            out.endFrame(begin(out, PING, epoch, round, 0));
        }
    }

    /**
     * From a learner that still serves in this epoch.
     *
     * @param round that of the ping, or {@link #MORE_FOLLOWS}
     * @param touches all active sessions that the leader may not know of yet
     */
    record Reply(long epoch, long round, List<SessionTouch> touches) implements LeaseMessage {
        /** The round in each frame of a long reply but the last. */
        public static final long MORE_FOLLOWS = 0;

        /** So many sessions fit into a frame. */
        static final int TOUCHES_MAX = 40_000;

        @Override
        public void write(JuteWriter out) {
            int from = 0;
            do {
                int to = Math.min(touches.size(), from + TOUCHES_MAX);
                long ofFrame = to < touches.size() ? MORE_FOLLOWS : round;
                int mark = begin(out, REPLY, epoch, ofFrame, to - from);
                for (SessionTouch touch : touches.subList(from, to)) {
                    touch.write(out);
                }
                out.endFrame(mark);
                from = to;
            } while (from < touches.size());
        }
    }

    /**
     * The leader's answer to the reply of that round.
     *
     * @param ageMillis this long before the reply arrived, a quorum still followed this leader
     */
    record Lease(long epoch, long round, int ageMillis) implements LeaseMessage {
        @Override
        public void write(JuteWriter out) {
            out.endFrame(begin(out, LEASE, epoch, round, ageMillis));
        }
    }

    private static int begin(JuteWriter out, int kind, long epoch, long round, int number) {
        int mark = out.beginFrame();
        out.writeInt(kind).writeLong(epoch).writeLong(round).writeInt(number);
        return mark;
    }

    /** Whether a frame that begins with this number is a lease message. */
    static boolean isKind(int first) {
        return first >= PING && first <= LEASE;
    }

    /**
     * Reads the body of a frame.
     *
     * @throws MarshallingException if the body is no lease message
     */
    static LeaseMessage read(JuteReader in) {
        int kind = in.readInt();
        long epoch = in.readLong();
        long round = in.readLong();
        int number = in.readInt();
        if (number < 0) {
            throw new MarshallingException("lease message with the number " + number);
        }
        return switch (kind) {
            case PING -> new Ping(epoch, round);
            case REPLY -> new Reply(epoch, round, readTouches(in, number));
            case LEASE -> new Lease(epoch, round, number);
            default -> throw new MarshallingException("lease message of kind " + kind);
        };
    }

    private static List<SessionTouch> readTouches(JuteReader in, int count) {
        List<SessionTouch> touches = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            touches.add(SessionTouch.read(in));
        }
        return touches;
    }
}
