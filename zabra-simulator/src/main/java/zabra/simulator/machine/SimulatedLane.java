package zabra.simulator.machine;

import zabra.peer.Peer;
import zabra.peer.connection.Lane;
import zabra.simulator.world.Dice;

/** An event loop that serves clients: a lane of the peer, and its thread. */
final class SimulatedLane {
    private final SimulatedThread thread;
    private final Dice dice;
    private final Lane lane;
    private boolean wakeUpDue;
    private boolean flushDue;

    SimulatedLane(Peer peer, SimulatedThread thread, Dice dice) {
        this.thread = thread;
        this.dice = dice;
        this.lane = peer.newLane(this::wake, (task, millis) -> thread.after(millis * 1000, task));
    }

    Lane lane() {
        return lane;
    }

    SimulatedThread thread() {
        return thread;
    }

    private void wake() {
        if (!wakeUpDue) {
            wakeUpDue = true;
            thread.after(
                    dice.between(1L, 50L),
                    () -> {
                        wakeUpDue = false;
                        lane.onWakeUp();
                    });
        }
    }

    /** A socket was read. As in the server, other sockets may be read before the flush. */
    void flushSoon() {
        lane.handOver();
        if (lane.isFull() || !dice.oneIn(4)) {
            lane.flush();
        } else if (!flushDue) {
            flushDue = true;
            thread.after(
                    dice.between(0L, 50L),
                    () -> {
                        flushDue = false;
                        lane.flush();
                    });
        }
    }
}
