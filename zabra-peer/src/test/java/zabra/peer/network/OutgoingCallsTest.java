package zabra.peer.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.CallPacket;
import zabra.protocol.quorum.PeerAddress;

final class OutgoingCallsTest implements MemberCalls.Outcome {
    private final VirtualLoop loop = new VirtualLoop();
    private final List<Dialer.Outcome> dials = new ArrayList<>();
    private final List<String> results = new ArrayList<>();
    private final OutgoingCalls calls = new OutgoingCalls(loop, (_, outcome) -> dials.add(outcome));

    @Override
    public void replied(byte[] reply) {
        results.add("reply " + reply[0]);
    }

    @Override
    public void failed(String problem) {
        results.add(problem);
    }

    private void call() {
        calls.call(List.of(new PeerAddress("member", 2888)), new byte[1], 100, this);
    }

    private FakeWire connect() {
        FakeWire wire = new FakeWire("member");
        dials.getLast().connected(wire);
        return wire;
    }

    /** Byte by byte, and through a {@link ReceiverChoice}. */
    private static void reply(FakeWire wire, int value) {
        JuteWriter out = new JuteWriter();
        new CallPacket(new byte[] {(byte) value}).write(out);
        Receiver input =
                new ReceiverChoice(
                        type -> type == CallPacket.TYPE ? wire.receiver()[0] : null, () -> {});
        for (byte each : out.toByteArray()) {
            input.bytes(new byte[] {each}, 1);
        }
    }

    @Test
    void aConnectionServesTheNextCallAndClosesWhenIdle() {
        call();
        FakeWire wire = connect();
        reply(wire, 1);
        loop.pass(OutgoingCalls.IDLE_MILLIS - 1);
        call();
        loop.pass(50);
        reply(wire, 2);
        assertThat(dials).hasSize(1);
        loop.pass(OutgoingCalls.IDLE_MILLIS);
        assertThat(wire.isOpen()).isFalse();
        assertThat(results).containsExactly("reply 1", "reply 2");
    }

    @Test
    void aLateReplyDoesNotAnswerTheNextCall() {
        call();
        FakeWire slow = connect();
        loop.pass(100);
        call();
        reply(slow, 1);
        slow.end();
        reply(connect(), 2);
        assertThat(results).containsExactly("timed out", "reply 2");
    }

    @Test
    void aCallIsNotSentAfterItsTimeout() {
        call();
        loop.pass(100);
        FakeWire late = connect();
        assertThat(late.output()).isEmpty();
        assertThat(late.isOpen()).isFalse();
    }

    @Test
    void aServerThatKnowsNoCallsIsAskedRarely() {
        call();
        connect().end();
        call();
        connect().end();
        call();
        assertThat(results).hasSize(3).allMatch(problem -> problem.contains("may be ZooKeeper"));
        assertThat(dials).hasSize(2);
        loop.pass(OutgoingCalls.PAUSE_MILLIS);
        call();
        assertThat(dials).hasSize(3);
    }

    @Test
    void oneResetOfAllConnectionsDoesNotFailTheNextCall() {
        call();
        FakeWire first = connect();
        call();
        connect().end();
        first.end();
        call();
        reply(connect(), 1);
        assertThat(results).hasSize(3).endsWith("reply 1");
    }

    @Test
    void aRefusedLoginDoesNotBlameTheRelease() {
        for (int i = 0; i < 2; i++) {
            call();
            FakeWire wire = new FakeWire("member", Optional.of("it rejects the credentials"));
            dials.getLast().connected(wire);
            wire.end();
        }
        call();
        assertThat(results).hasSize(3).containsOnly("it rejects the credentials");
        assertThat(dials).hasSize(2);
    }
}
