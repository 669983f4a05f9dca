package zabra.server;

import java.util.stream.Stream;
import zabra.network.client.EventLoops;
import zabra.peer.Peer;
import zabra.peer.limits.MemoryKind;
import zabra.protocol.OpCode;

/** Tells the launcher whether clients need a running server. It is no public API. Any thread. */
public final class ClientUse {
    private final Peer peer;
    private final EventLoops loops;

    public ClientUse(ZabraServer server) {
        peer = server.peer();
        loops = server.loops();
    }

    /** A number that changes with each transaction, and with each request other than a ping. */
    public long activity() {
        return peer.replica().lastZxid()
                + Stream.of(OpCode.values())
                        .filter(op -> op != OpCode.PING)
                        .mapToLong(this::requests)
                        .sum();
    }

    private long requests(OpCode op) {
        return loops.stats().stream().mapToLong(lane -> lane.operations(op)).sum();
    }

    /** Whether this server knows any session. It does not know the local sessions of others. */
    public boolean hasSessions() {
        return peer.budget().of(MemoryKind.SESSIONS).used() > 0;
    }
}
