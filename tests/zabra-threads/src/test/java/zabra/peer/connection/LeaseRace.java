package zabra.peer.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientLease;
import zabra.peer.exchange.Mailbox;
import zabra.peer.port.Clock;
import zabra.threads.EventLoop;
import zabra.threads.Race;

/** The lease is renewed while a lane finds that it has run out. The output is still sent. */
public final class LeaseRace implements Race, Clock {
    private static final long NOW_MILLIS = 100_000;

    private final EventLoop loop = new EventLoop();
    private final ClientLease lease = new ClientLease(0);
    private final ClientHandle client = new ClientHandle(null, loop.mailbox);
    private final LeaseGate gate =
            new LeaseGate(lease, this, loop.mailbox, new Waits(), this::send);
    private boolean sent;

    public LeaseRace() {
        gate.setSessionTimeout(3_000);
        lease.renew(0);
    }

    private void send() {
        sent |= gate.isOpen(client);
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(ClientLease.class, LeaseGate.class);
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(ConcurrentLinkedQueue.class, "add", "size", "remove"),
                new Step(Mailbox.class, "execute"));
    }

    @Override
    public List<Runnable> threads() {
        return List.of(this::send, () -> lease.renew(NOW_MILLIS));
    }

    @Override
    public void check() {
        loop.run();
        assertThat(sent).as("the output is sent").isTrue();
    }

    @Override
    public long wallMillis() {
        return NOW_MILLIS;
    }

    @Override
    public long monotonicMillis() {
        return NOW_MILLIS;
    }
}
