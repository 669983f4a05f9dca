package zabra.tools.history;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Consumer;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.data.history.Change;

/**
 * Divides the deletes inside a subtree into runs. A run ends with a pause, with its session, or
 * with the root of the subtree. Another write of the session inside the subtree ends it, too,
 * unless it is a suspect and goes on with a lasting znode: the threads of an application share a
 * session.
 *
 * <p>Each delete inside the subtree ends up in one run, or counts as {@link #automatic}. It keeps
 * some numbers for each open session.
 */
final class DeleteRuns {
    /** A client waits for a new leader, so a pause across an election may be longer. */
    private static final long ELECTION_MILLIS = 120_000;

    private static final int REMEMBERED_MAX = 10_000;

    /** An open session. */
    private static final class Writer {
        private final DeleteRun.Deleter deleter = new DeleteRun.Deleter();

        /** The number of gaps in the log before the session opened; -1 if that was not seen. */
        private int openedAfterGaps = -1;

        private DeleteRun run;

        /** The run before another write. It ends there, unless a lasting znode follows. */
        private DeleteRun settled;

        private boolean deletesOutside;

        /** The deletes outside the subtree that do not look like the application's work. */
        private long outside;

        /** When the deletes began, also those outside the subtree. */
        private long firstDeleteMillis;

        private long lastDeleteMillis;
        private long lastDeleteEpoch;
        private String entry = "";
    }

    private final String root;
    private final Moment until;
    private final Habits habits;
    private final Habits allHabits;
    private final Consumer<DeleteRun> found;
    private final Map<Long, Writer> writers = new LinkedHashMap<>();

    /** The lasting znodes that were deleted last, in this generation. */
    private final SequencedSet<String> taken = new LinkedHashSet<>();

    private long generation;
    private long total;
    private long automatic;
    private int gaps;
    private boolean afterGap = true;
    private long completeFromMillis;

    DeleteRuns(
            String root, Moment until, Habits habits, Habits allHabits, Consumer<DeleteRun> found) {
        this.root = root;
        this.until = until;
        this.habits = habits;
        this.allHabits = allHabits;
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
        List<Change> changes = Change.of(txn);
        long deletes =
                changes.stream()
                        .filter(each -> each.kind() == Change.Kind.DELETE && isInside(each.path()))
                        .count();
        total += deletes;
        if (txn.txn() instanceof Txn.CloseSession) {
            automatic += deletes;
            Writer writer = writers.remove(session);
            if (writer != null) {
                writer.deleter.closed = true;
                end(writer);
            }
        } else if (session == 0 || txn.txn().op() == OpCode.DELETE_CONTAINER) {
            automatic += deletes;
        } else {
            visit(writers.computeIfAbsent(session, _ -> firstSeenAt(txn)), changes);
        }
    }

    private static Writer firstSeenAt(LoggedTxn txn) {
        Writer writer = new Writer();
        writer.deleter.openedMillis = txn.timeMillis();
        return writer;
    }

    /** The number of deletes inside the subtree. */
    long total() {
        return total;
    }

    /**
     * The deletes of ephemerals at the end of their sessions, of empty containers and TTL znodes,
     * and of the children by which undo and import raise a sequence number.
     */
    long automatic() {
        return automatic;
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
                case CREATE -> {
                    created = change.path();
                    if (taken.contains(created)) {
                        taken.clear();
                        generation++;
                    }
                }
                case DELETE -> {
                    if (!change.path().equals(created)) {
                        delete(writer, change);
                    } else if (isInside(created)) {
                        automatic++;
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
        writer.deleter.works = true;
        if (writer.settled != null) {
            return;
        }
        if (writer.run == null || !writer.run.isSuspect() || writer.run.tookRoot()) {
            end(writer);
        } else {
            writer.settled = writer.run;
            writer.run = null;
        }
    }

    private void delete(Writer writer, Change change) {
        LoggedTxn txn = change.txn();
        String path = change.path();
        long epoch = Zxid.epoch(txn.zxid());
        boolean running = writer.run != null || writer.settled != null;
        boolean elected = running && epoch != writer.lastDeleteEpoch;
        writer.lastDeleteEpoch = epoch;
        if (txn.timeMillis() - writer.lastDeleteMillis
                        >= (elected ? ELECTION_MILLIS : ChangeRun.PAUSE_MILLIS)
                || (writer.settled != null && writer.settled.changes().hasPausedAt(txn))) {
            end(writer);
        }
        if (writer.run == null && writer.settled == null && !writer.deletesOutside) {
            writer.firstDeleteMillis = txn.timeMillis();
        }
        writer.lastDeleteMillis = txn.timeMillis();
        if (!isInside(path)) {
            writer.deletesOutside = true;
            writer.outside += allHabits.isOrdinary(path) ? 0 : 1;
            return;
        }
        if (writer.run != null && writer.run.tookRoot()) {
            end(writer);
            writer.firstDeleteMillis = txn.timeMillis();
        }
        add(writer, change);
    }

    private void add(Writer writer, Change delete) {
        String path = delete.path();
        writer.deleter.deletes++;
        writer.deleter.lastDeleteMillis = writer.lastDeleteMillis;
        boolean ordinary = habits.isOrdinary(path);
        int direction = direction(writer, path);
        boolean meant =
                path.equals(root)
                        && until.equals(new Moment(Moment.Kind.ZXID, delete.txn().zxid()));
        // The search ends at this delete. The session counts as closed, because its close comes
        // later.
        writer.deleter.closed |= meant;
        writer.run =
                DeleteRun.join(
                        writer.run,
                        new DeleteRun(
                                ChangeRun.of(delete),
                                writer.deleter,
                                ordinary ? 1 : 0,
                                direction < 0 ? 1 : -2L * direction,
                                path,
                                path.equals(root),
                                0,
                                mayBeCut(writer),
                                generation,
                                meant));
        if (!ordinary) {
            writer.run = DeleteRun.join(writer.settled, writer.run);
            writer.settled = null;
            taken.add(path);
            if (taken.size() > REMEMBERED_MAX) {
                taken.removeFirst();
            }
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
                        || habits.looksEphemeral(path)
                        || !Paths.parent(before).equals(Paths.parent(entry))
                ? 0
                : Long.signum(Habits.number(entry) - Habits.number(before));
    }

    private void end(Writer writer) {
        if (writer.settled != null) {
            found.accept(writer.settled.withOutside(writer.outside));
        }
        if (writer.run != null) {
            found.accept(writer.run.withOutside(writer.settled == null ? writer.outside : 0));
        }
        writer.run = null;
        writer.settled = null;
        writer.deletesOutside = false;
        writer.outside = 0;
        writer.entry = "";
    }

    void finish() {
        writers.values().forEach(this::end);
    }
}
