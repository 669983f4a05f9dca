package zabra.peer.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.output.Backlog;
import zabra.peer.output.SharedPieces;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;

final class ZnodeContentTest {
    private static final byte[] PATH = {'/', 'a'};
    private static final int SIZE = 100_000;

    private final SharedPieces pieces =
            new SharedPieces(
                    new MemoryBudget(MemoryLimits.ofHeap(64 << 20)).of(MemoryKind.REPLIES),
                    10 * SIZE);

    private static DataTree treeWith(int filler) {
        byte[] data = new byte[SIZE];
        Arrays.fill(data, (byte) filler);
        Txn create = new Txn.Create(OpCode.CREATE, "/a", Slice.of(data), Acl.OPEN, false, -1);
        DataTree tree = new DataTree(TreeOptions.DEFAULT);
        tree.apply(new LoggedTxn(1, 1, 1, 1, create), TreeListener.NONE);
        return tree;
    }

    private int lastByteOfReply(DataTree tree) {
        ReadBuffers scratch = new ReadBuffers(null, null, pieces, null);
        assertThat(tree.find("/a", scratch.view)).isTrue();
        JuteWriter out = new JuteWriter();
        new ZnodeContent(tree).writeData(PATH, 0, PATH.length, scratch, out);
        Backlog backlog = new Backlog(pieces, new JuteWriter());
        scratch.pieces.take().forEach(backlog::add);
        while (!backlog.isEmpty()) {
            backlog.writeNext(out::writeBytes, SIZE);
        }
        return out.array()[out.position() - 1];
    }

    @Test
    void aReplacedTreeWithTheSameZxidsGetsNoCachedData() {
        DataTree tree = treeWith(1);
        assertThat(lastByteOfReply(tree)).isEqualTo(1);
        tree.become(treeWith(2));
        assertThat(lastByteOfReply(tree)).isEqualTo(2);
    }
}
