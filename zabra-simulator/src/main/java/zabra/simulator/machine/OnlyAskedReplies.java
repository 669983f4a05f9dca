package zabra.simulator.machine;

import java.util.HashMap;
import java.util.Map;
import zabra.protocol.JuteReader;
import zabra.protocol.ReplyHeader;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Frames;

/**
 * Each frame that a server sends on one connection is a watch event, or the one reply to a frame
 * that has arrived. Some libraries give any other frame to the wrong caller. The rule reads the
 * server's socket, so it covers every kind of client.
 */
final class OnlyAskedReplies {
    private static final String RULE = "a client gets only the replies that it has asked for";

    /** Stands for the xid of the ConnectRequest and of its response, which have none. */
    private static final long CONNECT = Long.MIN_VALUE;

    private final RuleCounts counts;
    private final Frames input = new Frames();
    private final Frames output = new Frames();

    /** How many frames with each xid have no reply. */
    private final Map<Long, Integer> unanswered = new HashMap<>();

    private boolean hasRequest;
    private boolean hasResponse;

    OnlyAskedReplies(RuleCounts counts) {
        this.counts = counts;
    }

    void received(byte[] bytes) {
        for (JuteReader frame : input.take(bytes)) {
            unanswered.merge(hasRequest ? frame.readInt() : CONNECT, 1, Integer::sum);
            hasRequest = true;
        }
    }

    void sent(byte[] bytes, String connection) {
        for (JuteReader frame : output.take(bytes)) {
            long xid = hasResponse ? frame.readInt() : CONNECT;
            hasResponse = true;
            // WatchesFireFirst checks that each event has a watch.
            if (xid != ReplyHeader.NOTIFICATION_XID) {
                counts.checked(RULE);
                if (unanswered.merge(xid, -1, Integer::sum) < 0) {
                    throw new Violation(RULE, connection + " got a reply with the xid " + xid);
                }
            }
        }
    }
}
