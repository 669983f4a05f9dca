package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import zabra.peer.PeerHarness.Client;
import zabra.peer.connection.WaitReason;
import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.RequestLimits;
import zabra.peer.port.AdminRequests;
import zabra.peer.tenant.LimitText;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;

/** A connection names the reason for which it waits, and no longer when it has ended. */
final class ConnectionWaitsTest {
    private final PeerHarness server = new PeerHarness(withFewInFlight());
    private final Client client = server.connect();
    private final Client neighbour = server.connect();
    private final List<Consumer<AdminRequests.Answer>> reports = new ArrayList<>();

    /** 8 requests of one connection, and 10 of all. */
    private static PeerOptions withFewInFlight() {
        PeerOptions defaults = PeerOptions.defaults(2000);
        return new PeerOptions(
                defaults.replica(),
                new RequestLimits(0xfffff, 8, 10, -1, Set.of()),
                defaults.admission(),
                defaults.throttle(),
                defaults.memory(),
                defaults.extensions());
    }

    private static void assertWaits(Client client, WaitReason... reasons) {
        assertThat(client.connection.waitReasons()).containsExactly(reasons);
    }

    private void assertThatTheNeighbourReads() {
        neighbour.request(1, OpCode.EXISTS, out -> out.writeString("/").writeBoolean(false));
        assertThat(neighbour.errors()).containsExactly(ErrorCode.OK);
    }

    private void makeAdministrator() {
        server.peer
                .connections()
                .administer((_, answer) -> reports.add(answer), client.connection.identities());
    }

    private static void write(Client client, int count) {
        for (int xid = 1; xid <= count; xid++) {
            client.setData(xid, "/", "");
        }
    }

    @Test
    void forItsSession() {
        Client late = server.new Client();
        late.connect(0, new byte[16]);
        assertWaits(late, WaitReason.SESSION);
        server.sync();
        assertWaits(late);
    }

    @Test
    void forItsTurn() {
        ByteArrayOutputStream flood = new ByteArrayOutputStream();
        for (int xid = 1; xid <= 100; xid++) {
            flood.writeBytes(
                    PeerHarness.frame(
                            xid, OpCode.EXISTS, out -> out.writeString("/").writeBoolean(false)));
        }
        Client modest = server.connect();
        client.send(flood.toByteArray());
        modest.getData(1, "/", false);
        client.send(flood.toByteArray());
        assertWaits(client, WaitReason.TURN);
        assertThat(modest.xids()).containsExactly(1);
        server.run();
        assertWaits(client);
    }

    @Test
    void forALimit() {
        makeAdministrator();
        client.create(1, LimitText.PATH, "slow path=/a requests=1 mode=enforce");
        server.sync();
        for (int xid = 1; xid <= 5; xid++) {
            client.getData(xid, "/a", false);
        }
        assertWaits(client, WaitReason.TENANT_LIMIT);
        for (int second = 0; second < 5; second++) {
            server.pass(1000);
        }
        assertWaits(client);
    }

    @Test
    void forEarlierRequestsAndThenForAReport() {
        makeAdministrator();
        write(client, 1);
        client.getData(2, AdminRequests.PATH + "/limits", false);
        assertWaits(client, WaitReason.EARLIER_REQUESTS);
        server.sync();
        assertWaits(client, WaitReason.REPORT);
        reports.getFirst().accept(AdminRequests.Answer.of(ErrorCode.NONODE));
        server.run();
        assertWaits(client);
        assertThat(client.xids()).containsExactly(1, 2);
    }

    @Test
    void untilHalfOfItsRequestsAreAnswered() {
        write(client, 1);
        server.run();
        long first = server.journal.last();
        write(client, 7);
        assertWaits(client, WaitReason.REQUESTS_IN_FLIGHT);
        assertThatTheNeighbourReads();
        server.peer.replica().durable(first);
        server.run();
        assertThat(client.connection.flow().inFlight()).isEqualTo(7);
        assertWaits(client, WaitReason.REQUESTS_IN_FLIGHT);
        server.sync();
        assertWaits(client);
    }

    @Test
    void forABusyServer() {
        Client other = server.connect();
        write(other, 7);
        write(client, 3);
        assertWaits(client, WaitReason.BUSY_SERVER);
        assertThatTheNeighbourReads();
        assertWaits(other);
        server.sync();
        assertWaits(client);
    }

    @Test
    void forMemory() {
        Account requests = server.peer.budget().of(MemoryKind.REQUESTS);
        requests.add(requests.max());
        client.setData(1, "/", "x".repeat(500_000));
        assertWaits(client, WaitReason.MEMORY);
        assertThatTheNeighbourReads();
        requests.add(-requests.max());
        requests.grantWaiting();
        server.sync();
        assertWaits(client);
    }

    @Test
    void untilTheClientReads() {
        client.setData(1, "/", "x".repeat(500_000));
        server.sync();
        client.transport.full = true;
        client.getData(2, "/", false);
        assertWaits(client, WaitReason.UNREAD_OUTPUT);
        assertThatTheNeighbourReads();
        client.readAll();
        assertWaits(client);
    }
}
