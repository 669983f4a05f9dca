package zabra.tools.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import zabra.protocol.Acl;
import zabra.protocol.Zxid;
import zabra.protocol.txn.Txn;
import zabra.server.data.history.Change;
import zabra.server.data.history.KnownValue;
import zabra.tools.files.ZnodeValue;

/**
 * Follows the value of one znode through the log, which has only the new values. It builds a past
 * tree only for a value that is older than the part of the log that it has seen. One thread.
 */
public final class ValueTrail {
    private final Source source;
    private final String path;
    private final Replay replay;
    private final Scratch room;
    private KnownValue known = new KnownValue();

    /** No tree is built before this zxid; -1 until a tree is needed. */
    private long nextTreeZxid = -1;

    public ValueTrail(Source source, String path, Replay replay, Scratch room) {
        this.source = source;
        this.path = path;
        this.replay = replay;
        this.room = room;
    }

    /** Returns a search that reports the values. The filter must select only this znode. */
    public LogSearch search(LogFilter filter, Consumer<ValueChange> found) {
        LogSearch search =
                new LogSearch(
                        source,
                        filter,
                        change -> found.accept(describe(change)),
                        replay.warnings().andThen(_ -> forget()),
                        replay.progress());
        search.onSkipped(this::apply);
        return search;
    }

    /** After a warning of the search, changes may be missing. */
    private void forget() {
        known = new KnownValue();
        nextTreeZxid = -1;
    }

    /** Takes the next change of the log, whichever znode it concerns. */
    private void apply(Change change) {
        if (change.path().equals(path)) {
            known.apply(change);
        }
    }

    /** The same for a change of this znode whose values the caller wants. */
    private ValueChange describe(Change change) {
        boolean creates = change.kind() == Change.Kind.CREATE;
        if (!creates
                && (!knowsWhatChanges(change)
                        || (change.kind() == Change.Kind.DELETE && known.acl() == null))) {
            readTreeBefore(change.txn().zxid());
        }
        ZnodeValue before = !creates && knowsWhatChanges(change) ? value(change) : null;
        apply(change);
        return new ValueChange(
                change, before, change.kind() == Change.Kind.DELETE ? null : value(change));
    }

    private boolean knowsWhatChanges(Change change) {
        return change.kind() == Change.Kind.ACL ? known.acl() != null : known.knowsData();
    }

    /** The parts of the value that the change concerns. */
    private ZnodeValue value(Change change) {
        List<Acl> acl = known.acl();
        return new ZnodeValue(
                change.kind() == Change.Kind.ACL ? null : known.data(),
                acl == null || change.part() instanceof Txn.SetData ? List.of() : acl);
    }

    /** What is known stays, because an earlier part of the same multi may have written it. */
    private void readTreeBefore(long zxid) {
        try {
            nextTreeZxid = nextTreeZxid < 0 ? Mistake.oldestZxid(source) : nextTreeZxid;
            if (zxid < nextTreeZxid) {
                return;
            }
            nextTreeZxid = Long.MAX_VALUE;
            try (SortedTree tree =
                    source.sortedTreeAt(new Moment(Moment.Kind.BEFORE_ZXID, zxid), replay, room)
                            .tree()) {
                SortedTree.Cursor cursor = tree.read(path);
                SortedTree.Entry znode = cursor.next();
                while (znode != null && !znode.path().equals(path)) {
                    znode = cursor.next();
                }
                if (znode != null) {
                    known.complete(znode.data(), znode.acl());
                }
            }
        } catch (MissingMomentException e) {
            replay.warnings()
                    .accept("the snapshots give no exact tree before " + Zxid.toString(zxid));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
