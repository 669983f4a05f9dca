package zabra.client.socket;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import zabra.client.session.Address;
import zabra.client.session.Driver;

/**
 * The driver of a real client. A task runs on the calling thread, under one lock. Its output goes
 * to the socket and to the reply thread in one batch.
 */
public final class SocketDriver implements Driver {
    private final Callable<Socket> sockets;
    private final long startNanos = System.nanoTime();
    private final SuspendDetector suspends =
            new SuspendDetector(this::nowMillis, System::currentTimeMillis);

    /**
     * Names of lock znodes must differ between processes, so a seed from the clock is not enough.
     */
    private final RandomGenerator random = new SecureRandom();

    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(
                    1,
                    task -> new ClientThread(ClientThread.Role.TIMER, task),
                    new ThreadPoolExecutor.DiscardPolicy());
    private final ReplyThread replies = new ReplyThread();
    private final EventThread eventThread = new EventThread();
    private final Executor events;

    /** Guards the session, and the fields below. */
    private final ReentrantLock lock = new ReentrantLock();

    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final List<Runnable> deliveries = new ArrayList<>();
    private @Nullable SocketConnection unflushed;
    private Consumer<Throwable> onBug = failure -> {};

    /**
     * Creates a driver.
     *
     * @param sockets makes unconnected sockets
     * @param events calls watchers and listeners; null for a thread of this driver
     */
    public SocketDriver(Callable<Socket> sockets, @Nullable Executor events) {
        this.sockets = sockets;
        this.events = events == null ? eventThread::execute : events;
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public void start(Consumer<Throwable> handler) {
        execute(() -> onBug = handler);
        timer.scheduleWithFixedDelay(
                replies::check,
                ReplyThread.CHECK_MILLIS,
                ReplyThread.CHECK_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    @Override
    public long nowMillis() {
        return (System.nanoTime() - startNanos) / 1_000_000;
    }

    @Override
    public long suspendedMillis() {
        return suspends.suspendedMillis();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public void execute(Runnable task) {
        if (lock.isHeldByCurrentThread()) {
            tasks.add(task);
            return;
        }
        SocketConnection output;
        lock.lock();
        try {
            for (Runnable next = task; next != null; next = tasks.poll()) {
                run(next);
            }
            if (!deliveries.isEmpty()) {
                replies.execute(deliveries);
                deliveries.clear();
            }
            output = unflushed;
            unflushed = null;
        } finally {
            lock.unlock();
        }
        if (output != null) {
            output.flush();
        }
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            onBug.accept(e);
            deliveries.add(() -> ClientThread.report(e));
        }
    }

    /** Lets the current thread write to the socket after its task. That saves waking the writer. */
    void flushAfterTask(SocketConnection connection) {
        unflushed = connection;
    }

    @Override
    public void schedule(long delayMillis, Runnable task) {
        timer.schedule(() -> execute(task), delayMillis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void background(Runnable task) {
        new ClientThread(ClientThread.Role.TASK, task).start();
    }

    @Override
    public void resolve(Address server, Consumer<List<Address>> result) {
        background(() -> {
            List<Address> found = lookUp(server);
            execute(() -> result.accept(found));
        });
    }

    private static List<Address> lookUp(Address server) {
        try {
            InetAddress[] all = InetAddress.getAllByName(server.socket().getHostString());
            return Arrays.stream(all)
                    .map(ip ->
                            new Address(
                                    server.name(),
                                    new InetSocketAddress(ip, server.socket().getPort()),
                                    ip.getClass() != all[0].getClass()))
                    .toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    @Override
    public Channel connect(Address server, Receiver receiver) {
        SocketConnection connection = new SocketConnection(this, receiver);
        new ClientThread(ClientThread.Role.READER, () -> connection.run(sockets, server.socket()))
                .start();
        return connection;
    }

    @Override
    public void deliverReply(Runnable completion) {
        deliveries.add(() -> {
            eventThread.awaitCallbacks();
            completion.run();
        });
    }

    @Override
    public void deliverEvent(Runnable callback) {
        deliveries.add(() -> events.execute(callback));
    }

    @Override
    public void stop() {
        // The timer checks the reply thread until the last reply is delivered.
        deliveries.add(() -> {
            timer.shutdown();
            replies.stop();
        });
        eventThread.stop();
    }
}
