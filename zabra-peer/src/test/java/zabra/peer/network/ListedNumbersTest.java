package zabra.peer.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumCodec;
import zabra.protocol.quorum.QuorumMessage;

/** Learners connect to server 3, which knows the members 1 to 3, and requires a login. */
final class ListedNumbersTest implements ConnectionLog, SyncThreads {
    private final VirtualLoop loop = new VirtualLoop();
    private final List<String> warnings = new ArrayList<>();
    private Optional<List<Member>> file = Optional.of(List.of());
    private int readings;
    private ServerConnections leader;

    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {
        warnings.add(message);
    }

    @Override
    public void run(String name, Runnable task) {
        readings++;
        task.run();
    }

    @Override
    public void send(Transfer transfer, Wire wire, Progress progress) {
        throw new UnsupportedOperationException("no learner gets this far");
    }

    @Override
    public StatePipe receive(long zxid, StateReceiver receiver) {
        throw new UnsupportedOperationException("no learner gets this far");
    }

    private static Member member(long sid) {
        return Member.parse(sid, "host" + sid + ":1:2");
    }

    @BeforeEach
    void start() {
        Membership members =
                Membership.majority(
                        0, LongStream.of(1, 2, 3).mapToObj(ListedNumbersTest::member).toList());
        StrangerOptions strangers = new StrangerOptions(64, 1_000);
        NetworkOptions options =
                new NetworkOptions(
                        strangers,
                        strangers,
                        new ElectionOptions(false, 5_000, 10_000, 100, 3_000, 64),
                        new LinkOptions(64, 1 << 20, 1 << 20, 1 << 20, 1 << 20, 10_000));
        Dialer dialer = (_, _) -> {};
        leader =
                new ServerConnections(
                        3,
                        () -> members,
                        options,
                        new NetworkPorts(loop, dialer, dialer, null, this, null, this));
        leader.open(
                (EnsembleInbox)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {EnsembleInbox.class},
                                (_, _, _) -> null));
        leader.readFutureMembersWith(() -> file);
        leader.admit(JoinRule.LISTED_NUMBERS);
    }

    private FakeWire join(long sid, String address) {
        JuteWriter out = new JuteWriter();
        QuorumCodec.write(out, new QuorumMessage.ObserverInfo(0, LearnerInfo.of(sid, 0)));
        byte[] bytes = out.toByteArray();
        FakeWire wire = new FakeWire(address);
        leader.acceptQuorum(wire);
        wire.receiver()[0].bytes(bytes, bytes.length);
        wire.receiver()[0].endOfRead();
        loop.pass(0);
        return wire;
    }

    @Test
    void membersBehindNatJoinAlsoWhenTheirAddressChanges() {
        assertThat(join(1, "gateway").isOpen()).isTrue();
        assertThat(join(2, "gateway").isOpen()).isTrue();
        assertThat(join(1, "other gateway").isOpen()).isTrue();
        assertThat(warnings).isEmpty();
    }

    @Test
    void nobodyTakesThePlaceOfAMemberThatIsConnectedFromItsAddress() {
        FakeWire member = join(1, "host1");
        assertThat(join(1, "other").isOpen()).isFalse();
        assertThat(warnings).singleElement().asString().startsWith("Refusing server 1 at other");

        member.end();
        assertThat(join(1, "other").isOpen()).isTrue();
        assertThat(join(1, "host1").isOpen()).isTrue();
        assertThat(join(1, "host1").isOpen()).isTrue();
    }

    @Test
    void anUnknownServerMakesTheLeaderReadItsFileOnceASecond() {
        assertThat(join(4, "gateway").isOpen()).isFalse();
        assertThat(warnings.getFirst())
                .contains("clients must log in", "zoo.cfg", "member.admit=any");
        file = Optional.of(List.of(member(4)));
        assertThat(join(4, "gateway").isOpen()).isFalse();
        assertThat(readings).isOne();

        loop.pass(1_000);
        join(4, "gateway");
        FakeWire listed = join(4, "gateway");
        assertThat(listed.isOpen()).isTrue();

        file = Optional.empty();
        loop.pass(1_000);
        assertThat(join(5, "gateway").isOpen()).isFalse();
        assertThat(listed.isOpen()).as("after a reading of a half-written file").isTrue();
    }

    @Test
    void aReloadThatRequiresALoginEndsTheLinksOfUnlistedServers() {
        leader.admit(JoinRule.ANY);
        FakeWire stranger = join(9, "gateway");
        FakeWire member = join(1, "gateway");

        leader.admit(JoinRule.LISTED_NUMBERS);

        assertThat(stranger.isOpen()).isFalse();
        assertThat(member.isOpen()).isTrue();
    }

    @Test
    void aMemberKeepsItsLinkWhileSilentStrangersAreClosed() {
        FakeWire member = join(1, "host1");
        List<FakeWire> silent = Stream.generate(() -> new FakeWire("other")).limit(100).toList();
        silent.forEach(leader::acceptQuorum);
        assertThat(silent.getFirst().isOpen()).isFalse();
        loop.pass(1_000);
        assertThat(silent).noneMatch(FakeWire::isOpen);
        assertThat(member.isOpen()).isTrue();
    }
}
