package zabra.tools.history;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * Divides the deletes inside a subtree into runs. A run ends with a pause, with its session, or
 * with the root of the subtree. Another write of the session inside the subtree ends it, too,
 * unless it is a suspect and goes on with a lasting znode: the threads of an application share a
 * session.
 *
 * <p>It keeps some numbers for each open session.
 */
final class DeleteRuns {
    /** A client waits for a new leader, so a pause across an election may be longer. */
    private static final long ELECTION_MILLIS = 120_000;

    /** What one session did. */
    static final class Writer {
        /** Its deletes inside the subtree, in all runs. */
        long deletes;

        /** Whether it has also created or changed znodes there. */
        boolean works;

        boolean closed;

        /** The number of gaps in the log before the session opened; -1 if that was not seen. */
        private int openedAfterGaps = -1;

        private DeleteRun run;

        /** The run as it was at another write. It ends there, unless a lasting znode follows. */
        private DeleteRun settled;

        private long outside;

        /** When the deletes began, also those outside the subtree. */
        private long firstDeleteMillis;

        private long lastDeleteMillis;
        private long lastDeleteEpoch;
        private String entry = "";
    }

    private final String root;
    private final Habits habits;
    private final Consumer<DeleteRun> found;
    private final Map<Long, Writer> writers = new LinkedHashMap<>();
    private int gaps;
    private boolean afterGap = true;
    private long completeFromMillis;

    DeleteRuns(String root, Habits habits, Consumer<DeleteRun> found) {
        this.root = root;
        this.habits = habits;
        this.found = found;
    }

    /** Transactions are missing before the next one. */
    void gap() {
        gaps++;
        afterGap = true;
    }

    /** The user has left out all that came before the next transaction, so nothing is missing. */
    void beginOnPurpose() {
        afterGap = false;
        completeFromMillis = -ChangeRun.PAUSE_MILLIS;
    }

    void visit(LoggedTxn txn) {
        if (afterGap) {
            afterGap = false;
            completeFromMillis = txn.timeMillis();
        }
        long session = txn.sessionId();
        if (txn.txn() instanceof Txn.CloseSession) {
            Writer writer = writers.remove(session);
            if (writer != null) {
                writer.closed = true;
                end(writer);
            }
        } else if (session != 0 && txn.txn().op() != OpCode.DELETE_CONTAINER) {
            visit(writers.computeIfAbsent(session, _ -> new Writer()), Change.of(txn));
        }
    }

    private void visit(Writer writer, List<Change> changes) {
        boolean works = changes.stream().anyMatch(this::isWork);
        if (works) {
            interrupt(writer);
        }
        String created = "";
        for (Change change : changes) {
            switch (change.kind()) {
                case OPEN -> writer.openedAfterGaps = gaps;
                case CREATE -> created = change.path();
                case DELETE -> {
                    // That is how undo and import raise a sequence number.
                    if (!change.path().equals(created)) {
                        delete(writer, change);
                    }
                }
                default -> {}
            }
        }
        if (works) {
            interrupt(writer);
        }
    }

    private boolean isWork(Change change) {
        return change.kind() != Change.Kind.DELETE && isInside(change.path());
    }

    private boolean isInside(String path) {
        return Paths.isIn(path, root) && !Paths.isIn(path, "/zookeeper");
    }

    private void interrupt(Writer writer) {
        writer.works = true;
        if (writer.run == null || !writer.run.isSuspect() || writer.run.tookRoot()) {
            end(writer);
        } else if (writer.settled == null) {
            writer.settled = writer.run;
        }
    }

    private void delete(Writer writer, Change change) {
        LoggedTxn txn = change.txn();
        String path = change.path();
        long epoch = Zxid.epoch(txn.zxid());
        boolean elected = writer.run != null && epoch != writer.lastDeleteEpoch;
        writer.lastDeleteEpoch = epoch;
        if (txn.timeMillis() - writer.lastDeleteMillis
                        >= (elected ? ELECTION_MILLIS : ChangeRun.PAUSE_MILLIS)
                || (writer.settled != null && writer.settled.changes().hasPausedAt(txn))) {
            end(writer);
        }
        if (writer.run == null && writer.outside == 0) {
            writer.firstDeleteMillis = txn.timeMillis();
        }
        writer.lastDeleteMillis = txn.timeMillis();
        if (!isInside(path)) {
            writer.outside++;
            return;
        }
        if (writer.run != null && writer.run.tookRoot()) {
            end(writer);
            writer.firstDeleteMillis = txn.timeMillis();
        }
        writer.deletes++;
        boolean ordinary = habits.isOrdinary(path);
        int direction = direction(writer, path);
        if (writer.run == null) {
            writer.run =
                    new DeleteRun(
                            ChangeRun.of(change),
                            writer,
                            ordinary ? 1 : 0,
                            0,
                            path.equals(root),
                            0,
                            mayBeCut(writer));
        } else {
            writer.run = writer.run.and(change, ordinary, direction, path.equals(root));
        }
        if (!ordinary) {
            writer.settled = null;
        }
    }

    private boolean mayBeCut(Writer writer) {
        return writer.openedAfterGaps != gaps
                && writer.firstDeleteMillis - completeFromMillis < ChangeRun.PAUSE_MILLIS;
    }

    /** Whether the sequence number has risen (1) or fallen (-1) since the last delete. */
    private int direction(Writer writer, String path) {
        String before = writer.entry;
        String entry = habits.entry(path);
        writer.entry = entry;
        return before.isEmpty()
                        || entry.isEmpty()
                        || habits.isEphemeral(path)
                        || !Paths.parent(before).equals(Paths.parent(entry))
                ? 0
                : Long.signum(Habits.number(entry) - Habits.number(before));
    }

    private void end(Writer writer) {
        DeleteRun run = writer.settled == null ? writer.run : writer.settled;
        if (run != null) {
            found.accept(run.withOutside(writer.outside));
        }
        writer.run = null;
        writer.settled = null;
        writer.outside = 0;
        writer.entry = "";
    }

    void finish() {
        writers.values().forEach(this::end);
    }
}
