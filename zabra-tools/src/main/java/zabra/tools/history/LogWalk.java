package zabra.tools.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.StorageException;

/** Reads the transactions of a source once each and in order, also across the series of a store. */
final class LogWalk {
    private static final int PROGRESS_TXNS = 100_000;

    private final Predicate<LoggedTxn> visitor;
    private final Consumer<String> gaps;
    private final Consumer<String> progress;
    private Consumer<String> lateBeginning = _ -> {};
    private Moment since;
    private long reached = -1;
    private boolean damaged;
    private boolean finished;

    /**
     * @param visitor returns false to end the walk
     * @param gaps learns why transactions are missing, before the visitor gets those after them
     */
    LogWalk(Predicate<LoggedTxn> visitor, Consumer<String> gaps, Consumer<String> progress) {
        this.visitor = visitor;
        this.gaps = gaps;
        this.progress = progress;
    }

    /** Reports it if the files begin after the moment that the user has asked for. */
    LogWalk warningOfLateBeginning(Consumer<String> warnings) {
        lateBeginning = warnings;
        return this;
    }

    /**
     * Begins with the log file that has the moment, so the visitor also gets earlier transactions.
     * Returns false if damage has hidden a part of the log.
     */
    boolean run(Source source, Moment since) throws IOException {
        this.since = since;
        List<Map.Entry<Long, History>> starts = new ArrayList<>();
        for (History history : source.histories()) {
            if (!history.files().logs().isEmpty()) {
                starts.add(Map.entry(history.startFor(since::isAfter), history));
            }
        }
        starts.sort(Map.Entry.comparingByKey());
        for (Map.Entry<Long, History> start : starts) {
            if (finished) {
                break;
            }
            if (reached >= 0 && start.getKey() > reached && isInside(start.getValue())) {
                gaps.accept(
                        "the backup has no log between "
                                + Zxid.toString(reached)
                                + " and "
                                + Zxid.toString(start.getKey()));
            }
            try {
                start.getValue().walk(Math.max(reached, start.getKey()), this::visit, this::gap);
            } catch (StorageException e) {
                gap(e);
                damaged = true;
            }
        }
        return !damaged;
    }

    /** Whether a series begins after the moment. A gap before the moment hides nothing. */
    private boolean isInside(History history) throws IOException {
        return history.files()
                .firstTxn(history.files().logs().getFirst().name())
                .filter(since::isAfter)
                .isEmpty();
    }

    static boolean isFirstOfEnsemble(long zxid) {
        return zxid == 1 || zxid == Zxid.of(1, 1);
    }

    private void gap(StorageException gap) {
        damaged |= gap.kind() != StorageException.Kind.MISSING;
        gaps.accept(gap.getMessage());
    }

    private boolean visit(LoggedTxn txn) {
        if (reached < 0
                && !since.equals(LogFilter.BEGINNING)
                && !since.includes(txn)
                && since.value() != txn.zxid()) {
            lateBeginning.accept(
                    "the files begin at "
                            + Point.of(txn)
                            + ", after "
                            + since
                            + (isFirstOfEnsemble(txn.zxid())
                                    ? ". That is the first transaction of the ensemble"
                                    : ". Earlier changes were not searched: a backup or another"
                                            + " server may still have them"));
        }
        finished = !visitor.test(txn);
        reached = txn.zxid();
        if (reached % PROGRESS_TXNS == 0) {
            progress.accept("Searching at " + Point.of(txn));
        }
        return !finished;
    }
}
