package zabra.peer.replica;

import zabra.peer.exchange.ClientHandle;
import zabra.tree.prepare.WriteRequest;
import zabra.tree.session.SessionReporter;

/** Lets tests of a whole peer see what only this package sees. */
public final class ReplicaInsides {
    private ReplicaInsides() {}

    public static ClientHandle connection(Replica replica, long sessionId) {
        return replica.sessions().connection(sessionId);
    }

    public static SessionReporter learner(Replica replica, long sid) {
        return replica.sessions().leader().learner(sid);
    }

    /** The leader counts on this write, but no log has it, as after a truncation. */
    public static void prepareAndLose(Replica replica, WriteRequest write) {
        replica.member().requests().proposer().prepare(write);
    }
}
