package zabra.peer.replica;

import static zabra.peer.replica.ServingMode.HOLDING;
import static zabra.peer.replica.ServingMode.IDLE;
import static zabra.peer.replica.ServingMode.LEARNER;
import static zabra.peer.replica.ServingMode.LEAVING;
import static zabra.peer.replica.ServingMode.PRIMARY;
import static zabra.peer.replica.ServingMode.READ_ONLY;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What can change the {@link ServingMode}, and the table of all transitions. */
enum ServingEvent {
    /** This server has established an epoch, or a single server has restored a snapshot. */
    LEAD,
    /** This server has joined the epoch of another leader. */
    FOLLOW,
    /** The leader is gone, or hands over. */
    LOSE_LEADER,
    /** Held clients cannot wait any longer, or the tree is about to change unseen. */
    STOP_HOLDING,
    /** Consensus has begun another role. */
    CHANGE_ROLE,
    /** The server has had no quorum for a while, and may serve readers. */
    ALLOW_READS,
    /** The tree is about to be replaced, so clients would miss events or see an older state. */
    REPLACE_TREE,
    /** The process is going to stop. */
    LEAVE,
    /** The server cannot serve: its disk is too slow, it drops its tree, or it has stopped. */
    STOP;

    private record Transition(ServingEvent event, Set<ServingMode> from, ServingMode to) {}

    private static final List<Transition> TABLE =
            List.of(
                    new Transition(LEAD, EnumSet.of(IDLE, READ_ONLY, HOLDING), PRIMARY),
                    new Transition(FOLLOW, EnumSet.of(IDLE, READ_ONLY, HOLDING), LEARNER),
                    new Transition(LOSE_LEADER, EnumSet.of(PRIMARY, LEARNER), HOLDING),
                    new Transition(STOP_HOLDING, EnumSet.of(HOLDING), IDLE),
                    new Transition(
                            CHANGE_ROLE, EnumSet.of(PRIMARY, LEARNER, READ_ONLY, LEAVING), IDLE),
                    new Transition(ALLOW_READS, EnumSet.of(IDLE), READ_ONLY),
                    new Transition(REPLACE_TREE, EnumSet.of(READ_ONLY), IDLE),
                    new Transition(LEAVE, EnumSet.of(PRIMARY, LEARNER, READ_ONLY), LEAVING),
                    new Transition(LEAVE, EnumSet.of(HOLDING), IDLE),
                    new Transition(STOP, EnumSet.allOf(ServingMode.class), IDLE));

    /** The mode after this event; empty if the event has no effect in that mode. */
    Optional<ServingMode> after(ServingMode mode) {
        for (Transition transition : TABLE) {
            if (transition.event() == this && transition.from().contains(mode)) {
                return Optional.of(transition.to());
            }
        }
        return Optional.empty();
    }
}
