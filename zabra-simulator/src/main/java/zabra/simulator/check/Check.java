package zabra.simulator.check;

import java.util.NavigableMap;
import zabra.peer.limits.Limit;
import zabra.peer.replica.ReplicaOptions;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.LoggedTxn;
import zabra.tree.DataTree;

/**
 * One property, looked at whenever something happens that could break it. What a check does not
 * care for it need not hear of. Throws {@link Violation}.
 */
public interface Check {
    /**
     * Whether it still holds after servers have lost their disks, and have voted without data. It
     * then hears nothing of the history any more, because there may be several.
     */
    default boolean outlivesLostDisks() {
        return false;
    }

    /**
     * The state of {@code server} is that of {@code zxid}, and what it shows clients is history.
     */
    default void applied(String server, long zxid, DataTree tree) {}

    /** {@code txn} has become history: each once, in zxid order, before any client hears of it. */
    default void delivered(long zxid, LoggedTxn txn) {}

    /** A member is about to append to its log, which is as the ledger says. */
    default void appending(Ledger ledger, long zxid, byte[] txn) {}

    /**
     * A member has stored its epochs, or found them at its start; the ledger has the ones before.
     */
    default void epochs(Ledger ledger, long accepted, long current) {}

    /** A member truncates its log after {@code zxid}, or installs a snapshot of {@code zxid}. */
    default void cutting(Ledger ledger, long zxid) {}

    /**
     * A member has replaced its history, which the ledger still has.
     *
     * @param byState whether it has installed a state; otherwise it has truncated its log
     */
    default void replaced(
            Ledger own, NavigableMap<Long, byte[]> next, boolean byState, boolean savedCopy) {}

    /** A member without data has heard that no voter has any, and votes from now on. */
    default void beginsEmpty() {}

    /** A member's ledger has changed. */
    default void changed(Ledger ledger) {}

    /** A message between members leaves. */
    default void sent(Ledger from, String to, String connection, QuorumMessage message) {}

    /**
     * A member has become part of an established epoch and is about to serve.
     *
     * @param leads whether it is the leader
     */
    default void serving(Ledger ledger, boolean leads, long epoch) {}

    /** A digest in a transaction is not that of the tree after it. */
    default void digestDiffers(String server, long zxid, long expected, long actual) {}

    /** A server process has read its disk. */
    default void started(String server) {}

    /** Nothing has failed since that time; the largest value if something may fail now. */
    default void undisturbed(long sinceMicros) {}

    /** A client sends a ConnectRequest. */
    default void connecting(Connection connection) {}

    /** The server has accepted it. */
    default void connected(Connection connection) {}

    /** The server has answered it, and does not know the session. */
    default void refused(Connection connection) {}

    /** A client has lost a connection that it wanted to keep. */
    default void disconnected(Connection connection, String why) {}

    /** A server has these options from now on. */
    default void configured(ReplicaOptions options) {}

    /** A server refuses a request, or closes a connection, for lack of memory. */
    default void limitReached(Limit limit) {}

    /** The tree of a server has reached its memory limit. */
    default void treeFull() {}

    /** A client sends a request. */
    default void invoked(Operation operation) {}

    /** A client got a reply, to whatever: the server that sent it had applied {@code zxid}. */
    default void heard(Connection connection, long zxid) {}

    /** A client got the answer to a request; {@link #heard} came before. */
    default void completed(Operation operation) {}

    /** A request or a ping that was sent at that time got its answer. */
    default void answered(Connection connection, long sentMicros) {}

    /** A client got a watch event. */
    default void event(Connection connection, String path, int type, long zxid) {}

    /** All is at rest: no fault is left, clients are silent, all servers have caught up. */
    default void settled(String server, DataTree tree) {}
}
