package zabra.peer.network;

import java.util.List;
import java.util.function.Consumer;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;

/**
 * Tells a learner that its leader is alive while the replica is too busy to send pings. It repeats
 * the last {@link Heartbeats} of a link on which nothing else is sent. Loop only.
 */
final class HeartbeatRepeater {
    /** The replica is busy if it has sent nothing for this many intervals between pings. */
    private static final int QUIET_INTERVALS = 2;

    private final Deadline quiet;
    private final Consumer<Heartbeats> send;

    /** Null while the fast failover is off, and on a learner's side of the link. */
    private Heartbeats announced;

    HeartbeatRepeater(Loop loop, Consumer<Heartbeats> send) {
        this.quiet = new Deadline(loop, this::repeat);
        this.send = send;
    }

    /** The replica sends these messages and transfers. */
    void sent(List<Object> queued) {
        for (int i = 0; i < queued.size(); i++) {
            if (queued.get(i) instanceof Heartbeats heartbeats) {
                stop();
                announced = heartbeats.intervalMillis() > 0 ? heartbeats : null;
            }
        }
        if (announced != null) {
            quiet.set(quietMillisMax());
            quiet.catchUp();
        }
    }

    private void repeat() {
        quiet.set(quietMillisMax());
        send.accept(announced);
    }

    private long quietMillisMax() {
        return (long) QUIET_INTERVALS * announced.intervalMillis();
    }

    void stop() {
        if (announced != null) {
            announced = null;
            quiet.cancel();
        }
    }
}
