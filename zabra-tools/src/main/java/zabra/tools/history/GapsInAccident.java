package zabra.tools.history;

import java.io.IOException;
import java.util.function.Consumer;
import zabra.protocol.Paths;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.FailureText;
import zabra.tools.history.SortedChanges.Entry;

/**
 * Looks for deletes in the gaps of the log that lie inside an accident, or directly before the
 * accident. Such a delete may be another attempt. One thread, and one use.
 */
public final class GapsInAccident {
    private final Mistake mistake;
    private final String root;
    private long reached = -1;

    /** Why the log lacks the transactions directly before the next one; null if it has them. */
    private String gap;

    /** Why a gap may hide a part of the accident; null without a reason. */
    private String doubt;

    public GapsInAccident(Mistake mistake, String root) {
        this.mistake = mistake;
        this.root = root;
    }

    /** Fails if the files may lack a part of the accident. */
    public void check(Source source, Scratch room, Consumer<String> progress) throws IOException {
        GapChanges changes = new GapChanges(source, root, room, progress);
        long sinceMillis = mistake.runs().getFirst().firstMillis() - Attempts.REPEAT_MILLIS;
        long last = mistake.runs().stream().mapToLong(run -> run.last().zxid()).max().orElseThrow();
        new LogWalk(
                        txn -> {
                            visit(txn, changes);
                            return doubt == null && txn.zxid() < last;
                        },
                        reason -> gap = reason,
                        progress)
                .run(source, new Moment(Moment.Kind.TIME, sinceMillis));
        if (doubt != null) {
            throw new MissingLogException(
                    doubt
                            + ", so these files may lack a part of the accident. Nothing was"
                            + " changed. Run the command on a server that has that part, or take"
                            + " back only the listed deletes with --since "
                            + Zxid.toString(mistake.selection().firstZxid()));
        }
    }

    private void visit(LoggedTxn txn, GapChanges changes) {
        if (gap != null && reached >= 0) {
            try {
                changes.find(reached, txn.zxid(), this::note);
            } catch (IOException e) {
                doubt =
                        gap
                                + ". The trees around the gap cannot be read ("
                                + FailureText.of(e)
                                + ")";
            }
        }
        gap = null;
        reached = txn.zxid();
    }

    private void note(Entry change) {
        boolean isPersistent = change.number() == 0;
        if (doubt == null
                && change.kind() == SortedChanges.Kind.DELETE
                && isPersistent
                && Paths.isIn(change.path(), root)
                && !mistake.isConsumed().test(change.path())) {
            doubt = gap + ". Somebody has deleted " + change.path() + " there";
        }
    }
}
