package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.network.ConnectionLog;
import zabra.peer.network.LinkOptions;
import zabra.peer.network.Loop;
import zabra.peer.network.NetworkOptions;
import zabra.peer.network.NetworkPorts;
import zabra.peer.network.Receiver;
import zabra.peer.network.ServerConnections;
import zabra.peer.network.StrangerOptions;
import zabra.peer.network.Wire;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.QuorumCodec;
import zabra.protocol.quorum.QuorumMessage;

/**
 * A link stops reading while the replica is behind. The replica has asked twice to read on, and
 * more messages came after the first request. While the quorum loop handles the second, the replica
 * processes these messages. Then nothing waits, so the link must read.
 */
final class LinkRace implements Race, Loop {
    private static final int UNREAD_MESSAGES_MAX = 3;
    private static final Membership MEMBERS = Membership.parse("server.1=localhost:2888:3888");

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final JuteWriter message = new JuteWriter();
    private Receiver receiver;
    private PeerLink link;
    private boolean reading = true;

    LinkRace() {
        QuorumCodec.write(message, new QuorumMessage.Ack(1));
        accept();
        receive(UNREAD_MESSAGES_MAX + 1);
        assertThat(reading).isFalse();
        process(UNREAD_MESSAGES_MAX + 1);
        tasks.remove().run();
        assertThat(reading).isTrue();
        receive(2);
        assertThat(tasks).hasSize(1);
    }

    private void accept() {
        StrangerOptions strangers = new StrangerOptions(1, 1_000);
        long unreadBytesMax = (long) UNREAD_MESSAGES_MAX * message.position();
        LinkOptions links = new LinkOptions(1, 1_000, 1_000, 1_000, unreadBytesMax, 1_000);
        ConnectionLog log = fake(ConnectionLog.class, (_, _) -> null);
        ServerConnections connections =
                new ServerConnections(
                        1,
                        () -> MEMBERS,
                        new NetworkOptions(strangers, strangers, null, links),
                        new NetworkPorts(this, null, null, null, null, null, log));
        connections.open(fake(EnsembleInbox.class, (_, given) -> link = (PeerLink) given[0]));
        connections.acceptQuorum(fake(Wire.class, this::wire));
    }

    private Object wire(String method, Object[] given) {
        if (method.equals("receive")) {
            receiver = (Receiver) given[0];
        } else if (method.equals("reading")) {
            reading = (Boolean) given[0];
        }
        return switch (method) {
            case "hashCode" -> 0;
            case "equals" -> false;
            case "isOpen" -> true;
            default -> null;
        };
    }

    private static <T> T fake(Class<T> type, BiFunction<String, Object[], Object> methods) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, given) -> methods.apply(method.getName(), given)));
    }

    private void receive(int count) {
        for (int i = 0; i < count; i++) {
            receiver.bytes(message.array(), message.position());
            receiver.endOfRead();
        }
    }

    private void process(int count) {
        for (int i = 0; i < count; i++) {
            link.processed();
        }
    }

    private void runLoop() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(receiver.getClass());
    }

    @Override
    public List<Step> steps() {
        return List.of(new Step(ConcurrentLinkedQueue.class, "add", "poll"));
    }

    @Override
    public List<Runnable> threads() {
        return List.of(this::runLoop, () -> process(2));
    }

    @Override
    public void check() {
        runLoop();
        assertThat(reading).as("the link reads").isTrue();
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public Timer after(long millis, Runnable task) {
        return () -> {};
    }

    @Override
    public long nanos() {
        return 0;
    }
}
