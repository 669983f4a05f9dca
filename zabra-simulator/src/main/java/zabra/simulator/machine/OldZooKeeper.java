package zabra.simulator.machine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import zabra.peer.network.Wire;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.CommitAndActivate;
import zabra.protocol.quorum.QuorumMessage.FollowerInfo;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.ObserverInfo;
import zabra.protocol.quorum.QuorumMessage.PingReply;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.quorum.QuorumMessage.UpToDate;
import zabra.protocol.quorum.SessionTouch;
import zabra.simulator.world.Dice;

/**
 * Makes a server join its leader as ZooKeeper 3.8 does. The server offers none of Zabra's additions
 * to the protocol, and has two habits as a follower:
 *
 * <ul>
 *   <li>It acknowledges each transaction of the history, in part before NEWLEADER.
 *   <li>It fails if a proposal comes before NEWLEADER, and its commit between NEWLEADER and
 *       UPTODATE.
 * </ul>
 */
final class OldZooKeeper {
    private final Machine machine;
    private final Dice dice;

    /** The number of requests of each session at its last report. */
    private final Map<Long, Long> reported = new TreeMap<>();

    /** Empty unless the server is joining as a follower. */
    private Optional<Join> join = Optional.empty();

    private static final class Join {
        final Wire wire;
        final ArrayDeque<Long> open = new ArrayDeque<>();
        final List<QuorumMessage> historyAcks = new ArrayList<>();
        boolean hasNewLeader;

        Join(Wire wire) {
            this.wire = wire;
        }
    }

    OldZooKeeper(Machine machine, Dice dice) {
        this.machine = machine;
        this.dice = dice;
    }

    /** Returns the messages that ZooKeeper would send in the place of the server's message. */
    List<QuorumMessage> sends(Wire wire, QuorumMessage message) {
        return switch (message) {
            case FollowerInfo(long epoch, LearnerInfo info) -> {
                begin(Optional.of(new Join(wire)));
                yield List.of(new FollowerInfo(epoch, withoutAdditions(info)));
            }
            case ObserverInfo(long epoch, LearnerInfo info) -> {
                begin(Optional.empty());
                yield List.of(new ObserverInfo(epoch, withoutAdditions(info)));
            }
            case Ack ack when join.filter(each -> each.wire.equals(wire)).isPresent() -> {
                // The server's first acknowledgement is that of NEWLEADER.
                List<QuorumMessage> acks = new ArrayList<>(join.get().historyAcks);
                join.get().historyAcks.clear();
                acks.add(dice.between(0, acks.size()), ack);
                yield acks;
            }
            case PingReply(long zxid, List<SessionTouch> touches) ->
                    List.of(new PingReply(zxid, touches.stream().filter(this::hasAsked).toList()));
            default -> List.of(message);
        };
    }

    private void begin(Optional<Join> next) {
        join = next;
        reported.clear();
    }

    /** Whether the session has sent a new request. ZooKeeper reports no other session. */
    private boolean hasAsked(SessionTouch touch) {
        long requests = machine.requestsTaken(touch.sessionId());
        return requests
                != Objects.requireNonNullElse(reported.put(touch.sessionId(), requests), 0L);
    }

    private static LearnerInfo withoutAdditions(LearnerInfo info) {
        return LearnerInfo.of(info.sid(), info.configVersion());
    }

    /** A message has arrived on a link. */
    void receives(QuorumMessage message) {
        join.filter(each -> each.wire.isOpen()).ifPresent(each -> receives(each, message));
    }

    private void receives(Join current, QuorumMessage message) {
        switch (message) {
            case Proposal proposal when !current.hasNewLeader -> current.open.add(proposal.zxid());
            case Commit(long zxid) -> committed(current, zxid);
            case CommitAndActivate(long zxid, _) -> committed(current, zxid);
            case NewLeader _ -> current.hasNewLeader = true;
            case UpToDate _ -> join = Optional.empty();
            default -> {}
        }
    }

    private void committed(Join current, long zxid) {
        if (!current.open.remove(zxid)) {
            return;
        }
        if (current.hasNewLeader) {
            machine.trace("fails on the commit of a proposal that came before NEWLEADER");
            current.wire.close();
        } else {
            current.historyAcks.add(new Ack(zxid));
        }
    }
}
