package zabra.recovery;

import java.util.Set;
import java.util.TreeSet;
import zabra.protocol.ErrorCode;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;

/**
 * A past tree without its sessions, under a zxid above all old ones. Servers with this tree tell
 * old clients that their sessions have expired.
 *
 * @param sessions how many sessions were closed
 * @param ephemerals how many znodes ended with them
 */
public record NewStart(DataTree tree, int sessions, int ephemerals) {
    /** Changes the tree. The same tree and zxid give the same result on every server. */
    public static NewStart of(DataTree tree, Plan.Content.Tree content) {
        long zxid = content.zxid();
        NewStart start = new NewStart(tree, tree.sessions().size(), tree.ephemeralCount());
        Set<Long> owners = new TreeSet<>(tree.sessions().keySet());
        owners.addAll(tree.ephemeralOwners());
        for (long owner : owners) {
            tree.apply(
                    new LoggedTxn(owner, 0, zxid, 0, new Txn.CloseSession(null)),
                    TreeListener.NONE);
        }
        // This sets the zxid if there was no session.
        tree.apply(new LoggedTxn(0, 0, zxid, 0, Txn.Failed.of(ErrorCode.OK)), TreeListener.NONE);
        tree.forgetEnsemble();
        return start;
    }

    /** The same for the last tree of a saved copy. */
    public static NewStart of(DataTree tree, Plan.Content.SavedTree content) {
        long zxid = Rules.newZxid(content.epoch(), tree.lastZxid(), tree.digest());
        return of(tree, new Plan.Content.Tree(zxid));
    }

    public long zxid() {
        return tree.lastZxid();
    }
}
