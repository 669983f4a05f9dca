package zabra.peer;

import zabra.peer.output.ReplyPieces;
import zabra.peer.output.SharedPieces;
import zabra.protocol.JuteReader;
import zabra.tree.ZnodeView;

/** The private buffers of a thread that answers reads. */
final class ReadScratch {
    final ZnodeView view = new ZnodeView();

    /** Null if lists are requested too rarely to keep them. */
    final ListedNames names;

    final NamespaceStats namespaces;
    final ReplyPieces pieces;

    /** For looking at a request before it is executed. */
    final JuteReader preview = new JuteReader();

    ReadScratch(ListedNames names, NamespaceStats namespaces, SharedPieces shared) {
        this.names = names;
        this.namespaces = namespaces;
        this.pieces = new ReplyPieces(shared);
    }
}
