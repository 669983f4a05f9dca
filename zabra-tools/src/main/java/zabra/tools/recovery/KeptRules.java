package zabra.tools.recovery;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import zabra.peer.access.StoredAccess;
import zabra.peer.access.TreeRules;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.recovery.SourceFacts;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.ZnodeView;

/** Puts a server's present access rules into the tree that a restore brings. */
record KeptRules(TreeRules rules) {

    /**
     * The digest of a tree leaves out the rules. Servers with different rules must not get the same
     * zxid.
     */
    SourceFacts addTo(SourceFacts source) {
        long hash = 31L * rules.text().hashCode() + rules.changedMillis() + 1;
        return new SourceFacts(source.zxid(), source.digest() + hash, source.newestEpoch());
    }

    /** The znode keeps its time, so a trial ends when it would have ended. */
    void writeTo(DataTree tree) {
        if (rules.equals(TreeRules.of(tree))) {
            return;
        }
        delete(tree, StoredAccess.PATH);
        if (!rules.equals(TreeRules.NONE)) {
            create(tree, StoredAccess.PATH, rules.text());
            create(tree, StoredAccess.CHILD, "");
        }
    }

    private void delete(DataTree tree, String top) {
        List<String> paths = new ArrayList<>();
        ZnodeView znode = new ZnodeView();
        if (tree.find(top, znode)) {
            paths.add(top);
        }
        for (int i = 0; i < paths.size(); i++) {
            String parent = paths.get(i);
            tree.find(parent, znode);
            tree.children(
                    znode,
                    (utf8, from, length) ->
                            paths.add(
                                    parent
                                            + "/"
                                            + new String(
                                                    utf8, from, length, StandardCharsets.UTF_8)));
        }
        paths.reversed().forEach(path -> apply(tree, new Txn.Delete(OpCode.DELETE, path)));
    }

    private void create(DataTree tree, String path, String text) {
        Slice data = Slice.of(text.getBytes(StandardCharsets.UTF_8));
        apply(tree, new Txn.Create(OpCode.CREATE, path, data, StoredAccess.ACL, false, -1));
    }

    private void apply(DataTree tree, Txn txn) {
        tree.apply(
                new LoggedTxn(0, 0, tree.lastZxid(), rules.changedMillis(), txn),
                TreeListener.NONE);
    }
}
