package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.locks.StampedLock;
import zabra.peer.connection.Lane;
import zabra.peer.exchange.Mailbox;
import zabra.peer.exchange.TreeLock;
import zabra.peer.replica.Replica;
import zabra.protocol.ConnectRequest;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;

/**
 * The replica changes a znode while a lane answers a client that watches it. The client gets the
 * event before any reply that shows the change.
 */
final class WatchRace implements Race {
    private static final int READ_XID = 2;

    private final FrozenServer server = new FrozenServer();
    private final Replica replica = server.peer.replica();
    private final Lane lane = server.peer.newLane(() -> {});
    private final MemoryClient watcher = connect();

    WatchRace() {
        MemoryClient writer = connect();
        read(1, true);
        watcher.forgetReceived();
        writer.request(
                1,
                OpCode.SET_DATA,
                out -> out.writeString("/").writeBuffer(new byte[1]).writeInt(-1));
        replica.work();
        replica.durable(server.logged);
    }

    private MemoryClient connect() {
        MemoryClient client = new MemoryClient(lane);
        client.sendFrame(new ConnectRequest(0, 0, 30_000, 0, new byte[16], true, false)::write);
        replica.work();
        replica.durable(server.logged);
        replica.work();
        lane.onWakeUp();
        return client;
    }

    private void read(int xid, boolean watch) {
        watcher.request(xid, OpCode.GET_DATA, out -> out.writeString("/").writeBoolean(watch));
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(
                Race.load("zabra.peer.replica.Applier"),
                Race.load("zabra.peer.connection.LaneState"),
                TreeLock.class,
                StampedLock.class);
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(
                        Race.load("zabra.peer.replica.Applier"),
                        "step",
                        "isSomethingDue",
                        "postOutput"),
                new Step(Mailbox.class, "post", "drain"));
    }

    @Override
    public List<Runnable> threads() {
        return List.of(replica::work, () -> read(READ_XID, false));
    }

    @Override
    public void check() {
        lane.onWakeUp();
        List<ReplyHeader> headers = watcher.headers();
        assertThat(headers)
                .extracting(ReplyHeader::xid)
                .containsExactlyInAnyOrder(READ_XID, ReplyHeader.NOTIFICATION_XID);
        boolean readFirst = headers.getFirst().xid() == READ_XID;
        ReplyHeader reply = readFirst ? headers.getFirst() : headers.getLast();
        assertThat(reply.zxid() == server.logged)
                .as("whether the reply shows the change, in %s", headers)
                .isEqualTo(!readFirst);
    }
}
