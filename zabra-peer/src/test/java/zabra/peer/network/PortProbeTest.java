package zabra.peer.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.network.ProbeResult.Kind;

final class PortProbeTest implements ConnectionLog {
    private final VirtualLoop loop = new VirtualLoop();
    private final FakeWire wire = new FakeWire("server 3");
    private final List<ProbeResult> results = new ArrayList<>();

    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {}

    private static void pass(FakeWire from, FakeWire to) {
        from.output().forEach(bytes -> to.receiver()[0].bytes(bytes, bytes.length));
    }

    private void connect() {
        PortProbe.ofQuorumPort(loop, 1, 3, results::add).connected(wire);
    }

    private void answerAs(long sid) {
        FakeWire far = new FakeWire("caller");
        far.receive(new IncomingCalls(sid, (_, _) -> true, loop, this).accept(far));
        pass(wire, far);
        pass(far, wire);
    }

    private List<ProbeResult> afterItHasClosed() {
        assertThat(wire.isOpen()).isFalse();
        wire.end();
        return results;
    }

    @Test
    void theAnswerOfTheServerIsProof() {
        connect();
        answerAs(3);
        assertThat(afterItHasClosed()).containsExactly(ProbeResult.ADMITTED);
    }

    @Test
    void theAnswerOfAnotherServerIsNoProof() {
        connect();
        answerAs(2);
        assertThat(afterItHasClosed())
                .containsExactly(new ProbeResult(Kind.FAILED, "another server answers there"));
    }

    @Test
    void aSilentConnectionIsNoProof() {
        connect();
        loop.pass(60_000);
        assertThat(afterItHasClosed()).containsExactly(new ProbeResult(Kind.SILENT, "no answer"));
    }

    @Test
    void aConnectionThatTheOtherSideClosesIsNoProof() {
        connect();
        wire.end();
        assertThat(results)
                .containsExactly(
                        new ProbeResult(
                                Kind.FAILED, "the connection was closed without an answer"));
    }

    @Test
    void aConnectionThatTimesOutIsSilenceWhateverItsText() {
        PortProbe.ofQuorumPort(loop, 1, 3, results::add).timedOut("DNS is slow");
        PortProbe.ofQuorumPort(loop, 1, 3, results::add).failed("no answer");
        assertThat(results).extracting(ProbeResult::kind).containsExactly(Kind.SILENT, Kind.FAILED);
    }
}
