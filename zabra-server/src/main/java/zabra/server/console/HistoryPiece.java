package zabra.server.console;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import zabra.peer.access.StoredAccess;
import zabra.peer.access.TreeRules;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.protocol.txn.Txn;
import zabra.server.data.history.Change;
import zabra.server.data.history.KnownValue;
import zabra.storage.LogCursor;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.storage.StoredHistory.DataFile;
import zabra.tree.acl.Acls;

/**
 * Finds the newest changes of one znode between a snapshot and a later position in the log.
 *
 * <p>A user sees a value only if that user could read and write the znode then, and at all later
 * times at which it existed. So a history ends at the newest ACL that refuses the user or is
 * unknown. For a user to whom access rules apply, it also ends at the last change of rules that
 * protect the znode. A gap in the log ends the history if it may hide such a change. One thread,
 * one use.
 */
final class HistoryPiece {
    static final int ROWS_MAX = 20;

    /** Stands for an unknown ACL. Only those who pass every ACL pass this one. */
    private static final List<Acl> NOBODY = List.of(new Acl(0, Id.ANYONE));

    /** A point in the log: after this many changes of the znode in the transaction of a zxid. */
    record Position(long zxid, int changes) {
        static Position after(long zxid) {
            return new Position(zxid, Integer.MAX_VALUE);
        }
    }

    /** Who asks for the history of which znode. */
    record Question(String path, List<Id> identities, boolean administrator) {}

    private final StoredHistory files;
    private final DataFile snapshot;
    private final Question question;
    private final Acls acls;
    private final SearchPace pace;
    private final KnownValue value = new KnownValue();
    private final KnownValue rules = new KnownValue();
    private final Deque<HistoryRow> rows = new ArrayDeque<>();

    /** Whether the snapshot is read, or the log has made it needless. */
    private boolean hasStart;

    private boolean hasSearchedRules;
    private boolean ephemeral;

    /** How often the ACL of the znode has changed; -1 while the znode does not exist. */
    private int aversion = -1;

    private @Nullable Long gapMillis;
    private boolean hasOlderRows;
    private boolean ended;
    private long lastZxid;
    private @Nullable Long firstMillis;
    private @Nullable Long lastMillis;
    private @Nullable Long rulesChangedMillis;

    HistoryPiece(
            StoredHistory files, DataFile snapshot, Question question, Acls acls, SearchPace pace) {
        this.files = files;
        this.snapshot = snapshot;
        this.question = question;
        this.acls = acls;
        this.pace = pace;
        lastZxid = snapshot.zxid();
    }

    /** Returns false if the log ends before the position. Nobody may see the rows then. */
    boolean search(Position end) throws IOException {
        boolean mayHaveGap = files.isReceived(end.zxid());
        try {
            if (searchLog(end)) {
                return true;
            }
        } catch (StorageException e) {
            if (!mayHaveGap || e.kind() != StorageException.Kind.MISSING) {
                throw e;
            }
        }
        if (mayHaveGap) {
            crossGap(
                    files.snapshots().stream()
                            .filter(each -> each.zxid() == end.zxid())
                            .findFirst()
                            .orElseThrow(
                                    () -> new StorageException("a purge has deleted the state")));
        }
        return mayHaveGap;
    }

    /** Compares the end of the log with the state that the server has received after it. */
    private void crossGap(DataFile state) throws IOException {
        gapMillis =
                lastMillis == null
                        ? files.snapshotDisk().modifiedMillis(snapshot.name())
                        : lastMillis;
        if (!hasStart) {
            readSnapshot();
        }
        Optional<SnapshotZnode> later =
                SnapshotZnode.find(files.snapshotDisk(), state, question.path(), pace);
        boolean sameAcl =
                later.map(znode ->
                                znode.czxid() > lastZxid
                                        ? aversion < 0
                                                && znode.aversion() == 0
                                                && maySee(znode.acl())
                                        : znode.aversion() == aversion)
                        .orElse(aversion < 0);
        if (!sameAcl && !maySee(NOBODY)) {
            hideEarlierChanges();
        }
        if (!question.administrator() && mayHaveLaterRules(state)) {
            hideEarlierChanges();
        }
    }

    /** Equal rules on both sides of a gap prove nothing, because others may have come and gone. */
    private boolean mayHaveLaterRules(DataFile state) throws IOException {
        Optional<SnapshotZnode> stored =
                SnapshotZnode.find(files.snapshotDisk(), state, StoredAccess.PATH, pace);
        if (stored.isPresent()) {
            return stored.get().mzxid() > lastZxid;
        }
        return SnapshotZnode.find(
                        files.snapshotDisk(), state, Paths.parent(StoredAccess.PATH), pace)
                .map(parent -> parent.pzxid() > lastZxid)
                .orElse(true);
    }

    private boolean searchLog(Position end) throws IOException {
        try (LogCursor cursor = files.after(snapshot.zxid())) {
            while (cursor.next()) {
                pace.step();
                lastZxid = cursor.zxid();
                lastMillis = cursor.timeMillis();
                if (firstMillis == null) {
                    firstMillis = cursor.timeMillis();
                }
                if (cursor.zxid() > end.zxid()) {
                    return true;
                }
                boolean last = cursor.zxid() == end.zxid();
                visit(Change.of(cursor.txn()), last ? end.changes() : Integer.MAX_VALUE);
                if (last) {
                    return true;
                }
            }
            cursor.checkEnd();
            return false;
        }
    }

    private void visit(List<Change> changes, int count) throws IOException {
        int index = 0;
        for (Change change : changes) {
            if (change.path().equals(question.path()) && index < count) {
                add(change, index++);
            } else if (change.path().equals(StoredAccess.PATH) && !question.administrator()) {
                followRules(change);
            }
        }
    }

    /** A record or a rehearsal leaves the rules in force as they are, and so hides nothing. */
    private void followRules(Change change) throws IOException {
        boolean creates = change.kind() == Change.Kind.CREATE;
        if (!creates) {
            readRules();
        }
        boolean knowsOld = creates || rules.knowsData();
        TreeRules before = creates ? TreeRules.NONE : knownRules();
        rules.apply(change);
        TreeRules after = change.kind() == Change.Kind.DELETE ? TreeRules.NONE : knownRules();
        if (!knowsOld || differForZnode(before, after)) {
            rulesChangedMillis = change.txn().timeMillis();
            hideEarlierChanges();
        }
    }

    private void readRules() throws IOException {
        if (!rules.knowsData() && !hasSearchedRules) {
            hasSearchedRules = true;
            SnapshotZnode.find(files.snapshotDisk(), snapshot, StoredAccess.PATH, pace)
                    .ifPresent(znode -> rules.complete(znode.data(), znode.acl()));
        }
    }

    private boolean differForZnode(TreeRules before, TreeRules after) {
        return (before.protects(question.path()) || after.protects(question.path()))
                && !before.enforcesSameAs(after);
    }

    private TreeRules knownRules() {
        Slice data = rules.data();
        return TreeRules.of(data == null ? null : data.toByteArray(), 0);
    }

    private void add(Change change, int index) throws IOException {
        pace.step();
        boolean creates = change.kind() == Change.Kind.CREATE;
        if (creates) {
            ephemeral = change.part() instanceof Txn.Create create && create.ephemeral();
        } else if (!hasStart) {
            readSnapshot();
        }
        hasStart = true;
        if (change.part() instanceof Txn.SetAcl set) {
            aversion = set.version();
        } else if (change.kind() != Change.Kind.SET) {
            aversion = creates ? 0 : -1;
        }
        Slice oldData = value.data();
        List<Acl> oldAcl = value.acl();
        boolean couldSee = creates || maySee(oldAcl);
        boolean showsOld = !creates && couldSee && value.knowsData();
        value.apply(change);
        boolean maySee = maySee(value.acl());
        if (!couldSee || !maySee) {
            hideEarlierChanges();
        }
        if (!maySee) {
            return;
        }
        boolean deletes = change.kind() == Change.Kind.DELETE;
        keep(
                new HistoryRow(
                        change.txn().zxid(),
                        index,
                        change.txn().timeMillis(),
                        change.txn().sessionId(),
                        change.kind(),
                        ephemeral,
                        change.txn().sessionId() == 0
                                || change.txn().txn().op() == OpCode.DELETE_CONTAINER,
                        showsOld ? shown(oldData, value.data(), oldAcl) : null,
                        deletes
                                ? null
                                : shown(value.data(), showsOld ? oldData : null, value.acl())));
    }

    private void readSnapshot() throws IOException {
        SnapshotZnode.find(files.snapshotDisk(), snapshot, question.path(), pace)
                .ifPresent(znode -> {
                    value.complete(znode.data(), znode.acl());
                    ephemeral = znode.ephemeral();
                    aversion = znode.aversion();
                });
    }

    private PastValue shown(@Nullable Slice data, @Nullable Slice other, @Nullable List<Acl> acl) {
        return PastValue.of(data, other, acl == null ? List.of() : acl, acls);
    }

    private boolean maySee(@Nullable List<Acl> acl) {
        return showsHistory(acls, acl == null ? NOBODY : acl, question.identities());
    }

    /** A writer may overwrite a value in order to take it away from the readers. */
    static boolean showsHistory(Acls acls, List<Acl> acl, List<Id> identities) {
        return acls.allows(acl, Acl.READ, identities) && acls.allows(acl, Acl.WRITE, identities);
    }

    private void keep(HistoryRow row) {
        rows.addFirst(row);
        if (rows.size() > ROWS_MAX) {
            rows.removeLast();
            hasOlderRows = true;
        }
    }

    private void hideEarlierChanges() {
        rows.clear();
        hasOlderRows = false;
        ended = true;
    }

    /** The newest first. */
    List<HistoryRow> rows() {
        return List.copyOf(rows);
    }

    /** The time back to which the {@link #rows} are complete. */
    @Nullable Long reachedMillis() {
        return hasOlderRows ? Long.valueOf(rows.getLast().timeMillis()) : firstMillis;
    }

    /** The time of the last change of the rules that hides all before it; null without one. */
    @Nullable Long rulesChangedMillis() {
        return rulesChangedMillis;
    }

    /** When the log ends before a gap that is newer than all {@link #rows}; null without a gap. */
    @Nullable Long gapMillis() {
        return gapMillis;
    }

    /** Where the next older piece ends; empty if the user may see nothing older. */
    Optional<Position> older() {
        if (hasOlderRows) {
            return Optional.of(new Position(rows.getLast().zxid(), rows.getLast().index()));
        }
        return ended ? Optional.empty() : Optional.of(Position.after(snapshot.zxid()));
    }
}
