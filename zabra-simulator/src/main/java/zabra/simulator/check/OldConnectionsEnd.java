package zabra.simulator.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * The transactions of a session are writes that its client has sent, in the order in which it has
 * sent them, over all its connections. After any reply, also to a read, no earlier write takes
 * effect any more. A write that was refused has no effect.
 *
 * <p>One exception is in ZooKeeper's protocol itself. If a client gives up a connection before the
 * ConnectResponse, the ConnectRequest may arrive at any later time, with the writes behind it. No
 * server can tell that from a client that returns.
 */
final class OldConnectionsEnd implements Check {
    private static final String OLD = "nothing of an old connection follows a newer one";
    private static final String ORDER = "the writes of a session take effect in their order";

    private final RuleCounts counts;

    private final Model model;
    private final Map<Long, Writes> sessions = new LinkedHashMap<>();

    /** Equal requests can have equal xids, so this is the first write that fits. */
    private record Match(LoggedTxn txn, Operation write) {}

    OldConnectionsEnd(Model model, RuleCounts counts) {
        this.counts = counts;
        this.model = model;
    }

    @Override
    public void connected(Connection connection) {
        sessions.computeIfAbsent(connection.session().id(), _ -> new Writes());
    }

    @Override
    public void invoked(Operation operation) {
        if (operation.isWrite()) {
            sessions.computeIfAbsent(operation.session().id(), _ -> new Writes())
                    .open
                    .add(operation);
        }
    }

    @Override
    public void completed(Operation operation) {
        Writes writes = sessions.get(operation.session().id());
        // A server without a quorum cannot know what happens to the writes that it forwarded.
        if (writes != null
                && operation.request().watches == null
                && counts.checkUnless(operation.session().isReadOnly(), ORDER)) {
            writes.completed(operation);
        }
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        Writes writes = sessions.get(txn.sessionId());
        boolean byServer =
                txn.txn() instanceof Txn.CreateSession
                        || (txn.txn() instanceof Txn.CloseSession && txn.cxid() == 0);
        if (writes != null && !byServer && !txn.txn().isFailed()) {
            writes.match(txn);
        }
    }

    /** The writes of one session. */
    private final class Writes {
        /** Those after the last answered request, in order. */
        private final ArrayDeque<Operation> open = new ArrayDeque<>();

        /** Those before it that had no reply. */
        private final List<Operation> lost = new ArrayList<>();

        /** Those of them whose connection had no ConnectResponse. */
        private final List<Operation> unordered = new ArrayList<>();

        /** The transactions after the last reply, in order. */
        private final ArrayDeque<Match> matches = new ArrayDeque<>();

        private static boolean isUnordered(Operation write) {
            return write.connection().isClosed() && !write.connection().isAccepted();
        }

        private boolean became(Operation write, LoggedTxn txn) {
            return ExpectedWrite.became(model, write, txn);
        }

        void match(LoggedTxn txn) {
            for (Operation write : unordered) {
                if (became(write, txn)) {
                    counts.excused(OLD);
                    return;
                }
            }
            long after = matches.isEmpty() ? 0 : matches.getLast().write.number();
            for (Operation write : open) {
                if (isUnordered(write)) {
                    if (became(write, txn)) {
                        counts.excused(OLD);
                        return;
                    }
                } else if (write.number() > after && became(write, txn)) {
                    counts.checked(OLD);
                    matches.add(new Match(txn, write));
                    return;
                }
            }
            throw unmatched(txn);
        }

        private Violation unmatched(LoggedTxn txn) {
            List<Operation> earlier = new ArrayList<>(lost);
            earlier.addAll(open);
            for (Operation write : earlier) {
                if (became(write, txn)) {
                    return new Violation(
                            write.connection().isClosed() ? OLD : ORDER,
                            write + " took effect at " + Zxid.toString(txn.zxid()));
                }
            }
            return new Violation("a transaction is a request of its session", txn.toString());
        }

        void completed(Operation operation) {
            while (!matches.isEmpty() && matches.getFirst().txn.zxid() <= operation.zxid()) {
                Match shown = matches.remove();
                boolean isOwn =
                        shown.write.equals(operation)
                                && operation.isOk()
                                && shown.txn.zxid() == operation.zxid();
                if (shown.write.number() >= operation.number() && !isOwn) {
                    throw new Violation(
                            ORDER,
                            "%s, but %s took effect at %s"
                                    .formatted(
                                            operation,
                                            shown.write,
                                            Zxid.toString(shown.txn.zxid())));
                }
            }
            while (!open.isEmpty() && open.getFirst().number() <= operation.number()) {
                Operation write = open.remove();
                if (!write.equals(operation)) {
                    (isUnordered(write) ? unordered : lost).add(write);
                }
            }
            if (!matches.isEmpty() && matches.getFirst().write.number() <= operation.number()) {
                List<Match> later = List.copyOf(matches);
                matches.clear();
                later.forEach(each -> match(each.txn));
            }
        }
    }
}
