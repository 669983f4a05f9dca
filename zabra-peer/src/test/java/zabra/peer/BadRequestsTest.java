package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;

/** The server reports each request that it cannot understand, with the client's address. */
final class BadRequestsTest {
    private final PeerHarness server = new PeerHarness();
    private final PeerHarness.Client client = server.connect();
    private final String address = client.connection.remoteAddress();

    @ParameterizedTest
    @EnumSource(names = {"CREATE", "MULTI", "GET_DATA", "MULTI_READ", "SYNC", "AUTH"})
    void aRequestThatCannotBeDecoded(OpCode op) {
        client.request(1, op, out -> out.writeBoolean(true));
        server.sync();

        assertThat(server.badRequests).containsExactly(address + " " + op);
    }

    @Test
    void anUnknownOperation() {
        JuteWriter out = new JuteWriter();
        out.writeInt(8).writeInt(1).writeInt(4711);
        client.send(out.toByteArray());

        assertThat(server.badRequests).containsExactly(address + " 4711");
    }

    @Test
    void anOrdinaryRefusalIsNotReported() {
        client.getData(1, "/missing", false);
        client.create(2, "no path", "");
        client.request(
                3,
                OpCode.MULTI,
                PeerHarness.multiBody(
                        new PeerHarness.Part(
                                OpCode.CREATE, PeerHarness.createBody("/no/parent", "", 0))));
        server.sync();

        assertThat(client.frames()).hasSize(3);
        assertThat(server.badRequests).isEmpty();
    }
}
