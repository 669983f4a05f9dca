package zabra.simulator.application;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import zabra.client.session.Address;
import zabra.client.session.Driver;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.Network;
import zabra.simulator.world.Socket;
import zabra.simulator.world.World;

/** Runs the client library in a simulated process. Its clock is up to 1 % fast or slow. */
public final class SimulatedDriver implements Driver {
    /** The longest time until another thread runs. */
    private static final long THREAD_MICROS_MAX = 500;

    private final World world;
    private final Incarnation process;
    private final Dice dice;
    private final long microsPerMilli;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final ArrayDeque<Runnable> deliveries = new ArrayDeque<>();
    private boolean running;

    public SimulatedDriver(World world, String name, String host) {
        this.world = world;
        process = new Incarnation(world.time(), name, host, SimulatedDriver::onFailure);
        dice = world.dice().named("driver " + name);
        microsPerMilli = dice.between(990, 1010);
    }

    private static void onFailure(Throwable failure) {
        throw failure instanceof Violation violation
                ? violation
                : new Violation(
                        "the client throws nothing",
                        Arrays.toString(failure.getStackTrace()),
                        failure);
    }

    public Incarnation process() {
        return process;
    }

    /** A bug ends the simulation instead of the session. */
    @Override
    public void start(Consumer<Throwable> onBug) {}

    @Override
    public long nowMillis() {
        return world.time().nowMicros() / microsPerMilli;
    }

    @Override
    public long suspendedMillis() {
        return 0;
    }

    @Override
    public RandomGenerator random() {
        return dice;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (!running) {
            running = true;
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
            running = false;
        }
    }

    @Override
    public void schedule(long delayMillis, Runnable task) {
        process.after(delayMillis * microsPerMilli, () -> execute(task));
    }

    @Override
    public void background(Runnable task) {
        process.after(dice.between(0, THREAD_MICROS_MAX), task);
    }

    @Override
    public void resolve(Address server, Consumer<List<Address>> result) {
        background(() -> execute(() -> result.accept(List.of(server))));
    }

    @Override
    public Channel connect(Address server, Receiver receiver) {
        Link link = new Link(receiver);
        String host = server.name().substring(0, server.name().indexOf(':'));
        world.network()
                .dial(
                        process,
                        host + ":client",
                        Network.Dial.OF_CLIENT,
                        link::onConnected,
                        _ -> link.tell(() -> receiver.onConnectFailed("refused")));
        return link;
    }

    @Override
    public void deliverReply(Runnable completion) {
        deliveries.add(completion);
        background(() -> deliveries.remove().run());
    }

    @Override
    public void deliverEvent(Runnable callback) {
        deliverReply(callback);
    }

    @Override
    public void stop() {}

    private final class Link implements Channel, Network.Receiver {
        private final Receiver receiver;
        private final List<byte[]> early = new ArrayList<>();
        private Socket socket;
        private boolean closed;

        Link(Receiver receiver) {
            this.receiver = receiver;
        }

        Network.Receiver onConnected(Socket connected) {
            socket = connected;
            if (closed) {
                socket.close();
            } else {
                early.forEach(socket::send);
            }
            return this;
        }

        void tell(Runnable call) {
            if (!closed) {
                execute(call);
            }
        }

        @Override
        public void send(byte[] bytes, int length, boolean idle) {
            byte[] copy = Arrays.copyOf(bytes, length);
            if (socket == null) {
                early.add(copy);
            } else {
                socket.send(copy);
            }
        }

        @Override
        public void close() {
            closed = true;
            if (socket != null) {
                socket.close();
            }
        }

        @Override
        public void bytes(byte[] bytes) {
            tell(() -> receiver.onBytes(bytes, bytes.length));
        }

        @Override
        public void closed() {
            tell(() -> receiver.onClosed(null));
        }
    }
}
