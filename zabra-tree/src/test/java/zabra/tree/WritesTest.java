package zabra.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

class WritesTest {
    private static final Txn CREATE = new Txn.Create(OpCode.CREATE, "/a", null, Acl.OPEN, true, -1);

    private final DataTree tree = new DataTree(TreeOptions.DEFAULT);

    private static Txn set(String path, String text) {
        Slice data = Slice.of(text.getBytes(StandardCharsets.UTF_8));
        return new Txn.SetData(OpCode.SET_DATA, path, data, 1);
    }

    private static void apply(DataTree tree, long session, Txn txn) {
        tree.apply(new LoggedTxn(session, 1, tree.lastZxid() + 1, 1, txn), TreeListener.NONE);
    }

    private static DataTree loaded(DataTree tree) {
        DataTree loaded = new DataTree(TreeOptions.DEFAULT);
        tree.image().accept(loaded.load(tree.lastZxid()));
        return loaded;
    }

    @Test
    void sessionsRefusalsChecksAndTheIdAreNoWrites() {
        Txn refused = Txn.Failed.of(ErrorCode.NONODE);
        apply(tree, 0, set(EnsembleId.PATH, "ensemble 0123456789abcdef"));
        apply(tree, 7, new Txn.CreateSession(1000));
        apply(tree, 7, refused);
        apply(tree, 7, new Txn.Multi(List.of(CREATE, refused)));
        apply(tree, 7, new Txn.Multi(List.of(new Txn.Check("/", 0))));
        apply(tree, 7, new Txn.CloseSession(List.of()));
        assertThat(tree.lastWrite()).isEqualTo(Writes.NONE);
        assertThat(loaded(tree).lastWrite()).isEqualTo(Writes.NONE);
    }

    @Test
    void aLoadedStateShowsAWriteToAFixedZnode() {
        for (String path : List.of("/", "/zookeeper", EnsembleId.PATH)) {
            for (Txn txn : List.of(set(path, "x"), new Txn.SetAcl(path, Acl.READABLE, 1))) {
                DataTree written = new DataTree(TreeOptions.DEFAULT);
                apply(written, 7, txn);
                assertThat(written.lastWrite()).as("%s", txn).isEqualTo(1);
                assertThat(loaded(written).lastWrite()).as("%s", txn).isEqualTo(1);
            }
        }
    }

    @Test
    void theEndOfASessionWithAnEphemeralIsAWrite() {
        apply(tree, 7, CREATE);
        apply(tree, 7, new Txn.CloseSession(List.of("/a")));
        assertThat(tree.lastWrite()).isEqualTo(2);
        assertThat(loaded(tree).lastWrite()).isEqualTo(2);
    }

    @Test
    void onlyTheDigestClearsTheEndOfASessionWithoutAList() {
        LoggedTxn close = new LoggedTxn(7, 1, 1, 1, new Txn.CloseSession(null), true, 5);
        assertThat(Writes.isWrite(close, 5)).isFalse();
        assertThat(Writes.isWrite(close, 6)).isTrue();
        assertThat(Writes.isWrite(new LoggedTxn(7, 1, 1, 1, close.txn()), 0)).isTrue();
    }

    @Test
    void theLastWriteOutlivesAnUnloadAndMovesWithTheState() {
        apply(tree, 7, CREATE);
        apply(tree, 8, new Txn.CreateSession(1000));
        DataTree other = new DataTree(TreeOptions.DEFAULT);
        other.become(tree);
        other.unload();
        assertThat(other.lastWrite()).isEqualTo(1);
        assertThat(tree.lastWrite()).isEqualTo(Writes.NONE);
    }
}
