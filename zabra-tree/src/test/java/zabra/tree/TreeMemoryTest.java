package zabra.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

final class TreeMemoryTest {
    private final DataTree tree = new DataTree(TreeOptions.DEFAULT);
    private final ZnodeView view = new ZnodeView();

    private void apply(Txn txn) {
        tree.apply(new LoggedTxn(7, 0, tree.lastZxid() + 1, 0, txn), TreeListener.NONE);
    }

    private void fill() {
        apply(new Txn.Create(OpCode.CREATE, "/p", null, Acl.OPEN, false, -1));
        for (int i = 0; i < 20_000; i++) {
            apply(
                    new Txn.Create(
                            OpCode.CREATE,
                            "/p/é" + i,
                            Slice.of(new byte[500]),
                            List.of(new Acl(Acl.ALL, new Id("digest", "u:" + i))),
                            i > 0,
                            -1));
        }
    }

    @Test
    void whatWasCountedIsReturned() {
        fill();
        assertThat(tree.heapBytes()).isBetween(16_000_000L, 22_000_000L);
        apply(new Txn.CloseSession(null));
        assertThat(tree.heapBytes()).isBetween(0L, 1_100_000L);
        tree.find("/p", view);
        assertThat(view.childNameBytes()).isEqualTo(3);
    }

    @Test
    void anUnloadedTreeIsSmallAndCannotBeSavedOrChanged() {
        fill();
        StateImage before = tree.image();
        tree.unload();
        assertThat(tree.heapBytes()).isLessThan(500_000);
        assertThat(tree.find("/p", view)).isTrue();
        assertThat(view.czxid()).isEqualTo(1);
        assertThatThrownBy(tree::image).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> apply(new Txn.CloseSession(null)))
                .isInstanceOf(IllegalStateException.class);

        DataTree again = new DataTree(TreeOptions.DEFAULT);
        before.accept(again.load(before.lastZxid()));
        tree.become(again);
        assertThat(tree.image().digest()).isEqualTo(before.digest());
    }

    @Test
    void loadingStopsAtALimit() {
        fill();
        StateVisitor loader = new DataTree(TreeOptions.DEFAULT).load(1, 10_000_000);
        assertThatThrownBy(() -> tree.accept(loader)).isInstanceOf(TreeTooLargeException.class);
    }
}
