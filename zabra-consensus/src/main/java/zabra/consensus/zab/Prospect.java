package zabra.consensus.zab;

import java.util.List;
import zabra.protocol.quorum.QuorumMessage;

/**
 * The next leader, which the present leader has announced, and the preparations for it. If it is
 * this server, others may connect and wait. If it is another server, this server connects to it and
 * introduces itself. Nothing else is sent, and its messages are not processed, before the present
 * leader has handed over.
 */
final class Prospect {
    private final PhaseContext member;
    private final long leader;
    private final long epoch;
    private final Callers callers;

    /** The phase that will begin; null if this server will lead. */
    private final JoiningLeader joining;

    /**
     * @param epoch the epoch that is reserved for the next leader, and on this server's disk when
     *     it leads; 0 for none
     */
    Prospect(PhaseContext member, long leader, long epoch) {
        this.member = member;
        this.leader = leader;
        this.epoch = epoch;
        callers = new Callers(member, epoch, member.ticks(member.options().timing().initLimit()));
        joining =
                leader == member.options().sid() ? null : new JoiningLeader(member, leader, epoch);
    }

    void start() {
        if (joining != null) {
            joining.prepare();
        }
    }

    long leader() {
        return leader;
    }

    /** Whether this server will lead. */
    boolean isHere() {
        return joining == null;
    }

    /** Whether an epoch is reserved for it: on this server's disk, and promised to nobody else. */
    boolean isReserved() {
        return epoch != 0 && member.history().acceptedEpoch() == epoch;
    }

    long epoch() {
        return epoch;
    }

    /** The connection to the next leader, or the attempt to connect. */
    JoiningLeader joining() {
        return joining;
    }

    /** The servers that have connected so far. */
    List<Callers.Caller> takeCallers() {
        return callers.take();
    }

    void accepted(Link link) {
        callers.accepted(link);
    }

    void message(Link link, QuorumMessage message) {
        if (isHere()) {
            callers.message(link, message);
        } else {
            joining.message(link, message);
        }
    }

    void closed(Link link) {
        if (isHere()) {
            callers.closed(link);
        } else {
            joining.closed(link);
        }
    }

    void time() {
        if (isHere()) {
            callers.time();
        } else {
            joining.time();
        }
    }

    long nextMillis() {
        return isHere() ? callers.nextMillis() : joining.nextMillis();
    }

    /** This server will not lead after all, or the announced leader will not. */
    void close() {
        callers.close();
        if (joining != null) {
            joining.close();
        }
    }
}
