package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.FakeAuditTrail;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

final class AuditorTest {
    private final List<String> told = new ArrayList<>();
    private final Auditor audit = new Auditor(new FakeAuditTrail(told::add));

    private void apply(long session, OpCode op) {
        Txn txn = new Txn.SetData(op, "/zookeeper/config", Slice.of(new byte[0]), 1);
        audit.applying(new LoggedTxn(session, 0, 1, 0, txn), new DataTree(TreeOptions.DEFAULT));
    }

    /** A client's own request is told when it is answered. */
    @Test
    void tellsThatTheServersChangedTheMembersThemselves() {
        apply(7, OpCode.RECONFIG);
        apply(0, OpCode.SET_DATA);
        assertThat(told).isEmpty();
        apply(0, OpCode.RECONFIG);
        assertThat(told).containsExactly("scaled");
    }
}
