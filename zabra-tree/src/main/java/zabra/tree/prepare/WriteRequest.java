package zabra.tree.prepare;

import java.util.List;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.txn.RequestRecord;

/** A request that becomes a transaction. */
public interface WriteRequest {
    /** Who asks. */
    long sessionId();

    /** The connection it came on, see {@link SessionCheck}; null for the server's own. */
    Object attachment();

    /** The number that the client gave to this request. */
    int xid();

    /** What is asked. */
    OpCode op();

    /** What follows the header. */
    RequestRecord body();

    /** Those of the connection when the request was read. */
    List<Id> identities();

    /** Whether it may have ClickHouse Keeper's writes. */
    boolean mayHaveKeeperWrites();

    /** One that did not come from a client of this server. */
    record Indirect(
            long sessionId,
            Object attachment,
            int xid,
            OpCode op,
            RequestRecord body,
            List<Id> identities,
            boolean mayHaveKeeperWrites)
            implements WriteRequest {}
}
