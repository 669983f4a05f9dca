package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.exchange.OutputBatch;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.Slice;
import zabra.protocol.Stat;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;

/** The tree writes stats, and the reply takes them: each part must get its own. */
final class ReplyWriterTest {
    private static final int XID = 5;
    private static final long ZXID = 9;
    private static final long TIME = 1000;

    private final DataTree tree = new DataTree(TreeOptions.DEFAULT);
    private final ReplyWriter replies = new ReplyWriter();

    private static Txn create(OpCode op, String path) {
        return new Txn.Create(op, path, Slice.of(new byte[1]), Acl.OPEN, false, 1);
    }

    private static Txn setData(int length) {
        return new Txn.SetData(OpCode.SET_DATA, "/a", Slice.of(new byte[length]), length);
    }

    /** The reply behind its header. */
    private JuteReader reply(Txn txn) {
        tree.apply(new LoggedTxn(1, XID, ZXID, TIME, txn), TreeListener.NONE, replies.stats());
        JuteWriter out = new JuteWriter();
        replies.write(out, XID, ZXID, txn);
        JuteReader in = new JuteReader(out.toByteArray());
        assertThat(in.readInt()).isEqualTo(in.remaining());
        assertThat(ReplyHeader.read(in)).isEqualTo(new ReplyHeader(XID, ZXID, 0));
        return in;
    }

    private static void expectPart(JuteReader in, int type, int error) {
        assertThat(MultiHeader.read(in)).isEqualTo(new MultiHeader(type, false, error));
    }

    private static void expectEnd(JuteReader in) {
        assertThat(MultiHeader.read(in)).isEqualTo(MultiHeader.END);
        assertThat(in.remaining()).isZero();
    }

    private static Stat stat(int version, int dataLength) {
        return new Stat(ZXID, ZXID, TIME, TIME, version, 0, 0, 0, dataLength, 0, ZXID);
    }

    @Test
    void eachPartOfAMultiHasItsOwnStat() {
        JuteReader in =
                reply(
                        new Txn.Multi(
                                List.of(
                                        create(OpCode.CREATE, "/a"),
                                        setData(2),
                                        create(OpCode.CREATE2, "/b"),
                                        new Txn.Check("/b", 1),
                                        new Txn.Delete(OpCode.DELETE, "/b"),
                                        setData(7))));
        expectPart(in, OpCode.CREATE.code(), 0);
        assertThat(in.readString()).isEqualTo("/a");
        expectPart(in, OpCode.SET_DATA.code(), 0);
        assertThat(Stat.read(in)).isEqualTo(stat(2, 2));
        expectPart(in, OpCode.CREATE2.code(), 0);
        assertThat(in.readString()).isEqualTo("/b");
        assertThat(Stat.read(in)).isEqualTo(stat(0, 1));
        expectPart(in, OpCode.CHECK.code(), 0);
        expectPart(in, OpCode.DELETE.code(), 0);
        expectPart(in, OpCode.SET_DATA.code(), 0);
        assertThat(Stat.read(in)).isEqualTo(stat(7, 7));
        expectEnd(in);
    }

    @Test
    void theRepliesToATtlZnodeAndToANewAclHaveAStat() {
        JuteReader in = reply(new Txn.CreateTtl("/a", null, Acl.OPEN, 1, 5_000));
        assertThat(in.readString()).isEqualTo("/a");
        assertThat(in.remaining()).isEqualTo(Stat.LENGTH);
        assertThat(reply(new Txn.SetAcl("/a", Acl.OPEN, 1)).remaining()).isEqualTo(Stat.LENGTH);
    }

    @Test
    void aFailedMultiTellsAllErrors() {
        List<Integer> errors =
                List.of(0, ErrorCode.NODEEXISTS.code(), ErrorCode.RUNTIMEINCONSISTENCY.code());
        JuteReader in =
                reply(
                        new Txn.Multi(
                                List.of(
                                        create(OpCode.CREATE, "/a"),
                                        Txn.Failed.of(ErrorCode.NODEEXISTS),
                                        Txn.Failed.of(ErrorCode.RUNTIMEINCONSISTENCY))));
        for (int error : errors) {
            expectPart(in, OpCode.ERROR.code(), error);
            assertThat(in.readInt()).isEqualTo(error);
        }
        expectEnd(in);
    }

    @Test
    void aChangeThatIsNotInTheTreeIsNoSuccess() {
        assertThatIllegalStateException().isThrownBy(() -> reply(setData(1)));
    }

    @Test
    void aLargeMultiDoesNotKeepItsMemory() {
        reply(create(OpCode.CREATE, "/a"));
        int parts = OutputBatch.KEEP_BYTES_MAX / Stat.LENGTH + 1;
        reply(new Txn.Multi(Collections.nCopies(parts, setData(1))));
        assertThat(replies.stats().array().length).isLessThan(OutputBatch.KEEP_BYTES_MAX);
    }
}
