package zabra.peer.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.CallPacket;

final class IncomingCallsTest implements ConnectionLog {
    private final VirtualLoop loop = new VirtualLoop();
    private final IncomingCalls calls = new IncomingCalls(1, (_, _) -> true, loop, this);
    private final List<Consumer<byte[]>> running = new ArrayList<>();

    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {}

    @BeforeEach
    void collectCalls() {
        calls.answerWith((_, reply) -> running.add(reply));
    }

    private FakeWire connect() {
        FakeWire wire = new FakeWire("caller");
        wire.receive(calls.accept(wire));
        return wire;
    }

    private static FakeWire call(FakeWire wire) {
        JuteWriter out = new JuteWriter();
        new CallPacket(new byte[1]).write(out);
        wire.receiver()[0].bytes(out.array(), out.position());
        return wire;
    }

    private void answerFirst() {
        running.removeFirst().accept(new byte[1]);
        loop.pass(0);
    }

    @Test
    void aCallCountsUntilItsAnswerAlsoIfItsCallerLeaves() {
        for (int i = 0; i < 2 * IncomingCalls.CALLS_MAX; i++) {
            call(connect()).end();
        }
        assertThat(running).hasSize(IncomingCalls.CALLS_MAX);
        answerFirst();
        assertThat(call(connect()).isOpen()).isTrue();
    }

    @Test
    void aCallerThatDoesNotReadGetsNoSecondReply() {
        FakeWire wire = call(connect());
        answerFirst();
        assertThat(call(wire).isOpen()).isFalse();
        assertThat(wire.output()).hasSize(1);
        assertThat(running).isEmpty();
    }

    @Test
    void idleConnectionsAreLimitedInNumberAndTime() {
        List<FakeWire> wires =
                Stream.generate(this::connect).limit(IncomingCalls.CALLS_MAX + 1).toList();
        assertThat(wires).filteredOn(FakeWire::isOpen).hasSize(IncomingCalls.CALLS_MAX);
        loop.pass(IncomingCalls.IDLE_MILLIS);
        assertThat(wires).noneMatch(FakeWire::isOpen);
    }

    @Test
    void aNewCallerIsAnsweredWhileIdleConnectionsTakeAllPlaces() {
        List<FakeWire> idle =
                Stream.generate(this::connect).limit(IncomingCalls.CALLS_MAX).toList();
        FakeWire caller = call(connect());
        answerFirst();
        assertThat(idle.getFirst().isOpen()).isFalse();
        assertThat(caller.output()).hasSize(1);
    }
}
