package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jctools.queues.SpscArrayQueue;
import org.jctools.queues.SpscLinkedQueue;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.Mailbox;
import zabra.peer.exchange.OutputBatch;
import zabra.peer.limits.Limit;
import zabra.peer.load.ClientInfo;
import zabra.peer.output.Backlog;
import zabra.protocol.Id;
import zabra.protocol.JuteWriter;

/**
 * A lane empties its mailbox while another thread fills it. The lane gets all replies or tasks once
 * and in order, although it only looks when it is woken, and although batches are used again.
 */
final class MailboxRace implements Race, ClientHandle.Connection {
    private final EventLoop loop = new EventLoop();
    private final Mailbox mailbox = loop.mailbox;
    private final ClientHandle client = new ClientHandle(this, mailbox);
    private final List<Integer> received = new ArrayList<>();
    private final boolean tasks;

    private MailboxRace(boolean tasks) {
        this.tasks = tasks;
        send(1);
    }

    static MailboxRace ofReplies() {
        return new MailboxRace(false);
    }

    static MailboxRace ofTasks() {
        return new MailboxRace(true);
    }

    private void send(int number) {
        if (tasks) {
            mailbox.execute(() -> received.add(number));
            return;
        }
        OutputBatch batch = client.batch();
        batch.frames.writeInt(number);
        batch.mark(client, OutputBatch.Kind.REPLY);
        mailbox.post();
        mailbox.wake();
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(EventLoop.class, Mailbox.class, SpscLinkedQueue.class);
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(JuteWriter.class, "writeInt"),
                new Step(OutputBatch.class, "mark", "deliver", "recycle"),
                new Step(SpscArrayQueue.class, "offer", "poll"),
                new Step(ConcurrentLinkedQueue.class, "add", "size", "remove"));
    }

    @Override
    public List<Runnable> threads() {
        return List.of(
                loop::run,
                () -> {
                    send(2);
                    send(3);
                });
    }

    @Override
    public void check() {
        loop.run();
        assertThat(received).containsExactly(1, 2, 3);
    }

    @Override
    public void deliver(
            OutputBatch.Kind kind,
            byte[] bytes,
            int offset,
            int length,
            int latencyMillis,
            List<Backlog.Entry> rest) {
        ByteBuffer numbers = ByteBuffer.wrap(bytes, offset, length);
        while (numbers.hasRemaining()) {
            received.add(numbers.getInt());
        }
    }

    @Override
    public void completed(int requestBytes) {}

    @Override
    public void countReply(int bytes, int latencyMillis) {}

    @Override
    public void disconnect(Limit limit) {
        throw new IllegalStateException("reached " + limit);
    }

    @Override
    public List<Id> identities() {
        return List.of();
    }

    @Override
    public String remoteAddress() {
        return "client";
    }

    @Override
    public ClientInfo info() {
        return ClientInfo.unknown(1);
    }
}
