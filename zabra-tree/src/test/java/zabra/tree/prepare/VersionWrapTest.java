package zabra.tree.prepare;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.TreeListener;

final class VersionWrapTest {
    @Test
    void aVersionSkipsMinusOne() {
        Leader leader = new Leader(PrepareOptions.DEFAULT);
        leader.given("/a");
        Txn before = new Txn.SetData(OpCode.SET_DATA, "/a", Slice.of(Leader.NO_DATA), -2);
        leader.tree.apply(
                new LoggedTxn(Leader.SESSION, 5, ++leader.zxid, 0, before), TreeListener.NONE);
        assertThat(leader.setData("/a", Leader.NO_DATA, -2)).isEqualTo(ErrorCode.OK);
        leader.applyAll();
        assertThat(leader.stat("/a").version()).isZero();
    }
}
