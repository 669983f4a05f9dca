package zabra.peer.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.peer.ensemble.PeerLink;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumCodec;
import zabra.protocol.quorum.QuorumMessage;

/** Members that run ZooKeeper join server 3, which remembers their failed attempts. */
final class JoinAttemptsTest implements ConnectionLog, LinkEncoder {
    private static final int MESSAGE_BYTES = 1 << 20;
    private static final int INIT_LIMIT_MILLIS = 60_000_000;

    private final VirtualLoop loop = new VirtualLoop();
    private ServerConnections leader;
    private PeerLink accepted;

    private record Join(FakeWire wire, PeerLink link) {}

    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {}

    @Override
    public List<Outgoing> encode(List<Object> queued) {
        return queued.stream().<Outgoing>map(_ -> new Bytes(MESSAGE_BYTES)).toList();
    }

    @Override
    public void release() {}

    @BeforeEach
    void start() {
        Membership members =
                Membership.majority(
                        0,
                        LongStream.of(1, 2, 3)
                                .mapToObj(sid -> Member.parse(sid, "host" + sid + ":1:2"))
                                .toList());
        StrangerOptions strangers = new StrangerOptions(64, 1_000);
        NetworkOptions options =
                new NetworkOptions(
                        strangers,
                        strangers,
                        new ElectionOptions(false, 5_000, 10_000, 100, 3_000, 64),
                        new LinkOptions(
                                64, 1 << 20, 8 << 20, 16 << 20, 1 << 20, INIT_LIMIT_MILLIS));
        Dialer dialer = (_, _) -> {};
        leader =
                new ServerConnections(
                        3,
                        () -> members,
                        options,
                        new NetworkPorts(loop, dialer, dialer, this, null, null, this));
        leader.open(
                (EnsembleInbox)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {EnsembleInbox.class},
                                (_, method, arguments) -> {
                                    if (method.getName().equals("accepted")) {
                                        accepted = (PeerLink) arguments[0];
                                    }
                                    return null;
                                }));
    }

    private Join introduce(long sid) {
        JuteWriter out = new JuteWriter();
        QuorumCodec.write(out, new QuorumMessage.FollowerInfo(0, LearnerInfo.of(sid, 0)));
        FakeWire wire = new FakeWire("host" + sid);
        leader.acceptQuorum(wire);
        wire.receiver()[0].bytes(out.toByteArray(), out.position());
        wire.receiver()[0].endOfRead();
        return new Join(wire, accepted);
    }

    private void send(Join join, QuorumMessage message) {
        join.link().send(message);
        leader.flush();
        loop.pass(0);
    }

    /**
     * The member joins, and reads nothing until its link overflows.
     *
     * @return the simulated seconds for which writes were slowed down
     */
    private int overflow(long sid) {
        Join join = introduce(sid);
        join.wire().setFull(true);
        int seconds = 0;
        while (join.wire().isOpen()) {
            if (leader.isCongested()) {
                loop.pass(1_000);
                seconds++;
            } else {
                send(join, new QuorumMessage.Commit(1));
            }
        }
        join.wire().end();
        return seconds;
    }

    private Join complete(long sid) {
        Join join = introduce(sid);
        send(join, new QuorumMessage.UpToDate());
        return join;
    }

    @Test
    void eachOverflowDoublesTheTimeOfThatMember() {
        assertThat(List.of(overflow(1), overflow(1), overflow(2), overflow(1)))
                .containsExactly(15, 30, 15, 60);
    }

    @Test
    void anAttemptThatEndsWithoutAnOverflowChangesNothing() {
        overflow(1);
        introduce(1).wire().end();
        assertThat(overflow(1)).isEqualTo(30);
    }

    @Test
    void aCompleteJoinResetsTheTime() {
        overflow(1);
        complete(1).wire().end();
        assertThat(overflow(1)).isEqualTo(15);
    }

    @Test
    void aCompleteJoinResetsTheTimeBeforeItsLinkCloses() {
        overflow(1);
        Join stale = complete(1);
        // The member's machine has restarted, and the leader has not noticed yet.
        assertThat(overflow(1)).isEqualTo(15);
        stale.wire().end();
        assertThat(overflow(1)).isEqualTo(30);
    }
}
