package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.access.AccessControl;
import zabra.peer.access.StoredAccess;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.txn.RequestRecord;
import zabra.tree.acl.Acls;
import zabra.tree.prepare.WriteRequest;

/** ZooKeeper forwards writes that no lane has checked. */
final class ReplicaAccessTest {
    private static final Id STRANGER = new Id("ip", "10.0.0.66");

    private final ReplicaAccess access =
            new ReplicaAccess(new AccessControl(new Acls(List.of(), false), 1 << 20));

    private boolean allowsCreate(OpCode op, String path, Id client) {
        JuteWriter out = new JuteWriter();
        if (op == OpCode.MULTI) {
            new MultiHeader(OpCode.CREATE.code(), false, -1).write(out);
        }
        Acl.writeList(out.writeString(path).writeString("zabra-access 2"), Acl.OPEN);
        out.writeInt(0);
        if (op == OpCode.MULTI) {
            MultiHeader.END.write(out);
        }
        RequestRecord body = RequestRecord.copyOf(out.array(), 0, out.position());
        return access.allows(
                new WriteRequest.Indirect(1, this, 1, op, body, List.of(client), false));
    }

    @Test
    void onlyAnAdministratorStoresTheFirstRules() {
        for (OpCode op : List.of(OpCode.CREATE, OpCode.MULTI)) {
            assertThat(allowsCreate(op, StoredAccess.PATH, STRANGER)).isFalse();
            assertThat(allowsCreate(op, StoredAccess.PATH, Acls.SUPER)).isTrue();
            assertThat(allowsCreate(op, "/zookeeper/accessories", STRANGER)).isTrue();
        }
    }
}
