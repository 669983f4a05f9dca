package zabra.tools.history;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;
import zabra.server.data.history.Change;

/** Groups changes of znodes into runs, and passes the runs on in the order of their ends. */
public final class ChangeRuns implements Consumer<Change> {
    /** With more runs at a time, the one that has rested longest ends early. */
    private static final int OPEN_MAX = 100_000;

    private record Key(long session, Change.Kind kind) {}

    private final SequencedMap<Key, ChangeRun> open = new LinkedHashMap<>();
    private final Consumer<ChangeRun> found;

    public ChangeRuns(Consumer<ChangeRun> found) {
        this.found = found;
    }

    @Override
    public void accept(Change change) {
        if (change.path().isEmpty()) {
            return;
        }
        while (!open.isEmpty()
                && (open.size() > OPEN_MAX
                        || open.firstEntry().getValue().hasPausedAt(change.txn()))) {
            found.accept(open.pollFirstEntry().getValue());
        }
        Key key = new Key(change.txn().sessionId(), change.kind());
        ChangeRun run = open.get(key);
        open.putLast(key, run == null ? ChangeRun.of(change) : run.and(change));
    }

    /** Ends all runs. */
    public void finish() {
        open.values().forEach(found);
        open.clear();
    }
}
