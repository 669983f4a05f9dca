package zabra.tools.subtree;

import zabra.admin.export.Node;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.tools.history.Habits;
import zabra.tools.history.SortedChanges;

/**
 * Follows the changes of one path, and works out its znode as it would be without the mistake. The
 * changes of the mistake are called its own here.
 */
final class ZnodeHistory {
    final String path;

    /** The znode at the end of the log; null if it is deleted. */
    Node logged;

    /** The last znode at this path that was not ephemeral; null without one. */
    Node lasting;

    /** Whether own changes still matter. They do not if another session has deleted the znode. */
    boolean touched;

    /** If touched: the znode before the first own change; null if that was its create. */
    Node before;

    /** The same with the later changes of other sessions. */
    Node without;

    /** Whether another session has deleted a znode that would otherwise be put back. */
    boolean lost;

    /** Whether the last delete was an own one. */
    boolean ownDelete;

    /** Whether own changes include the data. */
    boolean dataTouched;

    boolean aclTouched;

    /** The last own write of the data, unless another session has written it since; else -1. */
    private long ownMzxid = -1;

    private long ownAversion = -1;

    /** The highest sequence number that an own delete took with the znode; else 0. */
    int takenSequence;

    /** Whether another session has created the znode again with other data than it had. */
    private boolean replaced;

    /**
     * Whether the logged znode only shares its name with the deleted one: it is an ephemeral, or a
     * new parent has given out the sequential name again.
     */
    boolean nameReused;

    /** The zxids between which this path belonged to such znodes. */
    private long reusedFrom = Long.MAX_VALUE;

    private long reusedUntil = Long.MAX_VALUE;

    /** The same for an ancestor. */
    private long inheritedFrom = Long.MAX_VALUE;

    private long inheritedUntil;

    /**
     * Another session's replacement for the znode, if the mistake has deleted that too; else null.
     */
    Node deletedLater;

    /** Whether such a replacement only shared the name. */
    boolean deletedUnrelated;

    /** Whether the znode has been as {@link #before} at some time since the last own change. */
    boolean returned;

    /**
     * The znode of an own delete, if another session has deleted a replacement with other data, and
     * the old data has not returned since; else null.
     */
    Node displaced;

    /** Whether a gap of the log hides who has deleted a persistent znode of this path. */
    boolean deletedInGap;

    private boolean ownCreate;

    private int sequence;

    /** {@code start} is the znode before the mistake, or null. */
    ZnodeHistory(String path, Node start) {
        this.path = path;
        replace(start);
        sequence = start == null ? 0 : start.sequence();
    }

    boolean wasReused() {
        return reusedFrom != Long.MAX_VALUE;
    }

    /** Call it before the first change. The children of a new job are not those of the old job. */
    void inheritReuse(ZnodeHistory ancestor) {
        inheritedFrom = ancestor.reusedFrom;
        inheritedUntil = ancestor.reusedUntil;
    }

    void apply(SortedChanges.Entry change, boolean own) {
        if (change.kind() == SortedChanges.Kind.NEW_CHILD) {
            sequence = change.number() == -1 ? sequence + 1 : (int) change.number();
            return;
        }
        if (own && !touched) {
            touched = true;
            before = change.kind() == SortedChanges.Kind.CREATE ? null : logged;
            without = before;
            dataTouched = false;
            aclTouched = false;
        }
        switch (change.kind()) {
            case CREATE -> create(change, own);
            case DELETE -> delete(change, own);
            default -> set(change, own);
        }
        returned = !own && (returned || (logged != null && !nameReused && isAsBefore(logged)));
        if (displaced != null && logged != null && logged.hasDataOf(displaced)) {
            displaced = null;
        }
    }

    /** Whether a znode has the old values of all that the own changes have written. */
    boolean isAsBefore(Node node) {
        return before != null
                && (!dataTouched || node.hasDataOf(before))
                && (!aclTouched || node.hasAclOf(before));
    }

    private void create(SortedChanges.Entry change, boolean own) {
        ZnodeRecord stat = new ZnodeRecord();
        stat.ephemeralOwner = change.number();
        replace(Node.of(path, change.data(), change.acl(), stat));
        touched &= own || (without != null && !without.isEphemeral());
        boolean otherData = touched && without != null && !logged.hasDataOf(without);
        nameReused =
                touched
                        && !own
                        && (logged.isEphemeral()
                                || change.numbered()
                                || (otherData && Habits.isSequential(path))
                                || (change.zxid() >= inheritedFrom
                                        && change.zxid() < inheritedUntil));
        replaced = otherData || nameReused;
        ownCreate = own;
        if (nameReused) {
            reusedFrom = Math.min(reusedFrom, change.zxid());
            reusedUntil = Long.MAX_VALUE;
        }
        sequence = 0;
        if (!touched || without == null) {
            takenSequence = 0;
            ownDelete = false;
        }
        lost = false;
        dataTouched |= own;
        aclTouched |= own;
        ownMzxid = own ? change.zxid() : -1;
        ownAversion = own ? 0 : -1;
    }

    private void delete(SortedChanges.Entry change, boolean own) {
        deletedInGap |=
                change.session() == SortedChanges.Entry.IN_GAP
                        && logged != null
                        && logged.kind() == Node.Kind.PERSISTENT;
        if (own && replaced && !ownCreate && !logged.isEphemeral()) {
            deletedLater = logged;
            deletedUnrelated |= nameReused;
        }
        if (nameReused) {
            reusedUntil = change.zxid();
        }
        logged = null;
        if (own) {
            ownDelete = true;
            takenSequence = Math.max(takenSequence, sequence);
            dataTouched = true;
            aclTouched = true;
            touched = without != null;
        } else if (!nameReused) {
            lost = touched && without != null && !without.isEphemeral();
            if (lost && replaced && !returned) {
                displaced = without;
            }
            ownDelete = false;
            touched = false;
        }
        replaced = false;
        nameReused = false;
    }

    private void set(SortedChanges.Entry change, boolean own) {
        if (logged == null) {
            return;
        }
        replace(changed(logged, change));
        if (change.kind() == SortedChanges.Kind.SET) {
            dataTouched |= own;
            ownMzxid = own ? change.zxid() : -1;
        } else {
            aclTouched |= own;
            ownAversion = own ? change.number() : -1;
        }
        // A narrowed ACL comes from an interrupted undo, and counts as no other client's change.
        boolean temporary =
                change.kind() != SortedChanges.Kind.SET && Rights.isNarrowed(change.acl());
        if (!own && without != null && !replaced && !temporary) {
            without = changed(without, change);
        }
    }

    private static Node changed(Node node, SortedChanges.Entry change) {
        return change.kind() == SortedChanges.Kind.SET
                ? node.with(change.data(), node.acl(), 0)
                : node.with(node.data(), change.acl(), 0);
    }

    private void replace(Node node) {
        logged = node;
        // An interrupted undo leaves a znode with more rights than it should keep.
        if (node != null
                && !node.isEphemeral()
                && (lasting == null || !Rights.isStillOpen(node, lasting))) {
            lasting = node;
        }
    }

    /** Whether the live znode still has the data of an own change. */
    boolean ownsData(Node live) {
        return live.revision().mzxid() == ownMzxid;
    }

    boolean ownsAcl(Node live) {
        return live.revision().aversion() == ownAversion;
    }

    /** The same znode with the sequence number that it had reached. */
    Node counted(Node node) {
        return node.with(node.data(), node.acl(), Math.max(sequence, takenSequence));
    }
}
