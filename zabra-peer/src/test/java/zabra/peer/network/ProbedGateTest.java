package zabra.peer.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.CallPacket;
import zabra.protocol.quorum.InitialMessage;
import zabra.protocol.quorum.PeerAddress;

/** Other servers probe the ports of server 2, which knows the members 0 to 2. */
final class ProbedGateTest implements ConnectionLog {
    private final VirtualLoop loop = new VirtualLoop();
    private final List<Dialer.Outcome> dials = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final ServerConnections probed = server(2, 3);
    private boolean hasDnsAnswered = true;

    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {
        warnings.add(message);
    }

    private ServerConnections server(long sid, int members) {
        Membership membership =
                Membership.majority(
                        0,
                        LongStream.range(0, members)
                                .mapToObj(each -> Member.parse(each, "host" + each + ":1:2"))
                                .toList());
        StrangerOptions strangers = new StrangerOptions(64, 1_000);
        ElectionOptions election = new ElectionOptions(false, 5_000, 10_000, 100, 3_000, 64);
        Dialer dialer =
                new Dialer() {
                    @Override
                    public void dial(List<PeerAddress> addresses, Outcome outcome) {
                        dials.add(outcome);
                    }

                    @Override
                    public boolean hasLookedUp(String host) {
                        return hasDnsAnswered;
                    }
                };
        return new ServerConnections(
                sid,
                () -> membership,
                new NetworkOptions(strangers, strangers, election, null),
                new NetworkPorts(loop, dialer, dialer, null, null, null, this));
    }

    /** Returns what server 2 sends on a new connection with this input. */
    private List<byte[]> answer(boolean election, String address, List<byte[]> input) {
        FakeWire accepted = new FakeWire(address);
        if (election) {
            probed.acceptElection(accepted);
        } else {
            probed.acceptQuorum(accepted);
        }
        input.forEach(bytes -> accepted.receiver()[0].bytes(bytes, bytes.length));
        return accepted.output();
    }

    private String problem(boolean election, long sid, String address) {
        List<String> results = new ArrayList<>();
        if (election) {
            server(sid, 4).probeElectionPort(2, results::add);
        } else {
            server(sid, 4).probeQuorumPort(2, results::add);
        }
        loop.pass(0);
        FakeWire dialed = new FakeWire("host2");
        dials.removeFirst().connected(dialed);
        answer(election, address, dialed.output())
                .forEach(bytes -> dialed.receiver()[0].bytes(bytes, bytes.length));
        return results.getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "false, 1, host1, true",
        "true,  1, host1, true",
        "false, 1, other, false",
        "true,  1, other, false",
        "false, 0, host1, false",
        "true,  0, host1, false",
        "false, 3, host3, false",
        // Anybody may ask who leads.
        "true,  3, host3, true"
    })
    void aProbeMeetsTheGateOfItsPort(boolean election, long sid, String address, boolean admitted) {
        assertThat(problem(election, sid, address)).isEmpty();
        probed.admit(JoinRule.LISTED_ADDRESSES);

        String problem = problem(election, sid, address);

        if (admitted) {
            assertThat(problem).isEmpty();
        } else {
            assertThat(problem).contains("member.admit");
            assertThat(warnings)
                    .singleElement()
                    .asString()
                    .startsWith("Refusing server " + sid + " at " + address);
        }
    }

    @Test
    void theRefusalOfANewServerHasAdviceForBothWaysToChangeTheMembers() {
        probed.admit(JoinRule.LISTED_ADDRESSES);

        problem(false, 3, "host3");

        assertThat(warnings.getFirst())
                .contains("zabra ensemble add", "Without reconfigEnabled", "zabra reload");
    }

    @Test
    void theLogBlamesNoAddressBeforeDnsHasAnswered() {
        probed.admit(JoinRule.LISTED_ADDRESSES);
        hasDnsAnswered = false;

        assertThat(problem(false, 1, "other")).isNotEmpty();
        assertThat(warnings).isEmpty();
    }

    @Test
    void aServerThatIsBeingAddedCanBeCalled() {
        List<String> problems = new ArrayList<>();
        MemberCalls.Outcome outcome =
                new MemberCalls.Outcome() {
                    @Override
                    public void replied(byte[] reply) {}

                    @Override
                    public void failed(String problem) {
                        problems.add(problem);
                    }
                };
        probed.call(3, new byte[1], 1_000, outcome);
        probed.announce(Member.parse(3, "host3:1:2"));
        probed.call(3, new byte[1], 1_000, outcome);
        loop.pass(0);

        assertThat(problems).containsExactly("its address is not known");
        assertThat(dials).hasSize(1);
    }

    @Test
    void theProbesOfRelease050NameNoSenderAndAreAnswered() {
        probed.admit(JoinRule.LISTED_ADDRESSES);
        List<PeerAddress> own = List.of(new PeerAddress("host1", 2));
        List<byte[]> call = bytes(new CallPacket(new byte[0])::write);
        List<byte[]> greeting = bytes(InitialMessage.of(InitialMessage.PROBE, own, false)::write);
        List<byte[]> reply = bytes(new CallPacket(PortProbe.reply(2))::write);

        assertThat(answer(false, "host1", call)).containsExactlyElementsOf(reply);
        assertThat(answer(true, "host1", greeting)).containsExactlyElementsOf(reply);
    }

    private static List<byte[]> bytes(Consumer<JuteWriter> message) {
        JuteWriter out = new JuteWriter();
        message.accept(out);
        return List.of(out.toByteArray());
    }

    @Test
    void theLastProbeOfAMemberProvesItsAddressForAReload() {
        problem(false, 1, "host1");
        assertThat(probed.hasSeenAddressOf(1)).isTrue();

        problem(false, 1, "other");
        assertThat(probed.hasSeenAddressOf(1)).isFalse();
    }
}
