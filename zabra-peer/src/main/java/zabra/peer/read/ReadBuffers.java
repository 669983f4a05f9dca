package zabra.peer.read;

import zabra.peer.output.ReplyPieces;
import zabra.peer.output.SharedPieces;
import zabra.peer.stats.NamespaceStats;
import zabra.protocol.JuteReader;
import zabra.tree.ZnodeView;
import zabra.tree.acl.AclChecks;
import zabra.tree.watch.WatchBatch;
import zabra.tree.watch.Watches;

/** The private buffers of a thread that answers reads. */
public final class ReadBuffers {
    public final ZnodeView view = new ZnodeView();
    final ZnodeView child = new ZnodeView();

    /** Null if lists are requested too rarely to keep them. */
    final ChildListCache names;

    public final AclChecks checks = new AclChecks();

    /**
     * About how many parts, ACL entries, children and ephemerals the last estimated read visits.
     */
    long steps;

    /** How many znodes the multiRead visits that is being estimated. */
    long visits;

    final NamespaceStats namespaces;
    public final ReplyPieces pieces;

    /** For looking at a request before it is executed. */
    public final JuteReader preview = new JuteReader();

    /** The watches of answered reads. The owner registers them before it releases the tree lock. */
    public final WatchBatch watches;

    public ReadBuffers(
            ChildListCache names, NamespaceStats namespaces, SharedPieces shared, Watches watches) {
        this.watches = new WatchBatch(watches);
        this.names = names;
        this.namespaces = namespaces;
        this.pieces = new ReplyPieces(shared);
    }
}
