package zabra.tools.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import zabra.protocol.Paths;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.data.history.Change;

/** Finds all that one session has changed inside a subtree. One thread. */
public final class SessionSearch {
    private final long session;
    private final String root;
    private final Moment since;
    private final Moment until;
    private final Map<Change.Kind, ChangeRun> kinds = new EnumMap<>(Change.Kind.class);
    private Point first;
    private Point last;
    private long outside;
    private boolean complete;
    private boolean closed;

    /** The transaction from which the log has no gap; 0 directly after one. */
    private long unbrokenFrom;

    public SessionSearch(long session, String root, Moment since, Moment until) {
        this.session = session;
        this.root = root;
        this.since = since;
        this.until = until;
    }

    /** Fails if the session has changed nothing, or the files lack a part of its life. */
    public Mistake find(Source source, Consumer<String> warnings, Consumer<String> progress)
            throws IOException {
        new LogWalk(this::visit, reason -> gap(reason, warnings), progress)
                .warningOfLateBeginning(warnings)
                .run(source, since);
        if (first == null) {
            throw new MissingLogException(LogSearch.nothingBetween(source, since, until));
        }
        String name = "session " + Zxid.toString(session);
        if (kinds.isEmpty()) {
            throw new MissingLogException(
                    "%s changed nothing at or below %s from %s to %s"
                            .formatted(name, root, first, last));
        }
        if (!complete) {
            throw Mistake.tooShort(
                    "the log does not have the whole life of " + name,
                    unbrokenFrom == 0 ? last.zxid() : unbrokenFrom);
        }
        List<String> doubts = new ArrayList<>();
        if (outside > 0) {
            doubts.add(
                    name + " also made changes outside " + root + ": " + outside + ". They stay");
        }
        if (!closed && until.equals(Moment.END)) {
            doubts.add(name + " is still open where the log ends. zabra session expire ends it");
        }
        List<ChangeRun> runs =
                kinds.values().stream()
                        .sorted(Comparator.comparingLong(run -> run.first().zxid()))
                        .toList();
        Selection.Part all =
                new Selection.Part(session, runs.getFirst().first().zxid(), last.zxid(), false);
        return new Mistake(new Selection(List.of(all)), runs, doubts, _ -> true);
    }

    private void gap(String reason, Consumer<String> warnings) {
        warnings.accept(reason);
        complete = false;
        unbrokenFrom = 0;
    }

    private boolean visit(LoggedTxn txn) {
        if (!until.includes(txn)) {
            return false;
        }
        complete |= first == null && since.includes(txn);
        if (first == null && since.isAfter(txn)) {
            return true;
        }
        last = Point.of(txn);
        first = first == null ? last : first;
        unbrokenFrom = unbrokenFrom == 0 ? txn.zxid() : unbrokenFrom;
        if (txn.sessionId() == session) {
            closed = txn.txn() instanceof Txn.CloseSession;
            if (!closed) {
                Change.of(txn).forEach(this::count);
            }
        }
        return !closed;
    }

    private void count(Change change) {
        if (change.kind() == Change.Kind.OPEN) {
            complete = true;
        } else if (Paths.isIn(change.path(), root) && !Paths.isIn(change.path(), "/zookeeper")) {
            kinds.compute(
                    change.kind(),
                    (_, run) -> run == null ? ChangeRun.of(change) : run.and(change));
        } else if (!change.path().isEmpty()) {
            outside++;
        }
    }
}
