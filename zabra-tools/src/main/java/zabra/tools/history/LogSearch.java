package zabra.tools.history;

import java.io.IOException;
import java.util.function.Consumer;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.data.history.Change;
import zabra.storage.LogCursor;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;

/** Finds changes in the log of a source, and follows the log of a running server. One thread. */
public final class LogSearch {
    private final Source source;
    private final LogFilter filter;
    private final Consumer<Change> found;
    private final Consumer<String> warnings;
    private final Consumer<String> progress;
    private Consumer<Change> skipped = _ -> {};
    private LoggedTxn first;
    private LoggedTxn last;
    private LogCursor.Bookmark bookmark;
    private long reached = -1;
    private long matches;
    private boolean finished;
    private boolean following;
    private boolean warnedOfEphemerals;

    public LogSearch(
            Source source,
            LogFilter filter,
            Consumer<Change> found,
            Consumer<String> warnings,
            Consumer<String> progress) {
        this.source = source;
        this.filter = filter;
        this.found = found;
        this.warnings = warnings;
        this.progress = progress;
    }

    /**
     * Also passes on the changes that it reads and does not select, in their order among the
     * others.
     */
    void onSkipped(Consumer<Change> skipped) {
        this.skipped = skipped;
    }

    /** Searches what the files have now. Returns false if damage has hidden a part of it. */
    public boolean search() throws IOException {
        return new LogWalk(this::visit, warnings, progress)
                .warningOfLateBeginning(warnings)
                .run(source, filter.since());
    }

    private boolean visit(LoggedTxn txn) {
        finished = !filter.until().includes(txn);
        if (finished) {
            return false;
        }
        reached = txn.zxid();
        if (first == null && !following && filter.since().isAfter(txn)) {
            // Before the first moment, the walk jumps from one series to the next without a
            // warning.
            if (source.histories().size() == 1) {
                Change.of(txn).forEach(skipped);
            }
            return true;
        }
        first = first == null ? txn : first;
        last = txn;
        if (!warnedOfEphemerals
                && txn.txn() instanceof Txn.CloseSession close
                && close.paths() == null) {
            warnedOfEphemerals = true;
            warnings.accept("this log does not list the ephemerals that ended with their sessions");
        }
        for (Change change : Change.of(txn)) {
            if (filter.matches(change)) {
                matches++;
                found.accept(change);
            } else {
                skipped.accept(change);
            }
        }
        return true;
    }

    /**
     * Searches what the server has logged since the last call. Returns false after the filter's
     * last moment.
     */
    public boolean poll() throws IOException {
        following = filter.since().equals(Moment.END);
        History history = source.histories().getFirst();
        StoredHistory files = history.files();
        try (LogCursor cursor =
                bookmark == null
                        ? files.after(reached < 0 ? history.startFor(_ -> false) : reached)
                        : files.after(bookmark)
                                .orElseThrow(() ->
                                        new StorageException(
                                                "the server has removed transaction "
                                                        + Zxid.toString(reached)))) {
            while (cursor.next() && visit(cursor.txn())) {
                bookmark = cursor.bookmark();
            }
        } catch (StorageException e) {
            long epochEnd = Zxid.of(Zxid.epoch(reached), -1);
            Long snapshot = history.snapshotZxids().higher(reached);
            if (snapshot == null && bookmark == null) {
                throw e;
            }
            // After a truncation, the log continues with a new epoch.
            reached = snapshot == null ? epochEnd : snapshot;
            bookmark = null;
            warnings.accept(e.getMessage() + ". Continuing after " + Zxid.toString(reached));
        }
        return !finished;
    }

    /** Says what was searched, so that an empty result cannot mislead. */
    public String summary() throws IOException {
        return first == null
                ? nothingBetween(source, filter.since(), filter.until()) + "."
                : "Searched "
                        + Point.of(first)
                        + " to "
                        + Point.of(last)
                        + ". Changes found: "
                        + matches
                        + ".";
    }

    static String nothingBetween(Source source, Moment since, Moment until) throws IOException {
        return "The log has no transactions from "
                + since
                + " to "
                + until
                + ". "
                + source.histories().getFirst().range();
    }
}
