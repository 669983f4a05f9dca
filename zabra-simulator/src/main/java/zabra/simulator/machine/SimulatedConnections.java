package zabra.simulator.machine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.peer.ensemble.EnsemblePort;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.network.ConnectionLog;
import zabra.peer.network.Dialer;
import zabra.peer.network.JoinRule;
import zabra.peer.network.LinkEncoder;
import zabra.peer.network.Loop;
import zabra.peer.network.NetworkOptions;
import zabra.peer.network.NetworkPorts;
import zabra.peer.network.Outgoing;
import zabra.peer.network.ServerConnections;
import zabra.peer.network.SyncStorage;
import zabra.peer.network.Transfer;
import zabra.protocol.quorum.PeerAddress;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.Network;

/**
 * The production connections of one server to the others, over the simulated network: what event
 * loop and sockets are in production.
 */
final class SimulatedConnections {
    private final Machine machine;
    private final Incarnation life;
    private final Processor processor;
    private final SimulatedThread loop;
    private final Network network;
    private final Dice dice;
    private final ServerConnections connections;

    SimulatedConnections(
            Machine machine,
            Incarnation life,
            Network network,
            NetworkOptions options,
            Dice dice,
            SyncStorage storage,
            Executor stateWriter,
            Supplier<Membership> membership) {
        this.machine = machine;
        this.life = life;
        this.processor = machine.processor();
        this.loop = processor.thread(ServerThread.QUORUM);
        this.network = network;
        this.dice = dice;
        Dialer dialer = new AllAtOnce();
        this.connections =
                new ServerConnections(
                        machine.place().sid(),
                        membership,
                        options,
                        new NetworkPorts(
                                new OneLoop(),
                                dialer,
                                dialer,
                                new OneByOne(),
                                new SimulatedSyncThreads(machine, dice, storage, stateWriter),
                                storage,
                                new Log()));
    }

    EnsemblePort port() {
        return connections;
    }

    /** Listens, and reports to {@code inbox} from now on. */
    void open(EnsembleInbox inbox) {
        connections.open(inbox);
        Member.Endpoint endpoint = machine.place().self().endpoints().getFirst();
        listen(endpoint.electionAddress().toString(), connections::acceptElection);
        listen(endpoint.quorumAddress().toString(), connections::acceptQuorum);
    }

    void admitOnlyListed(boolean listedOnly) {
        loop.run(() -> connections.admit(listedOnly ? JoinRule.LISTED_ADDRESSES : JoinRule.ANY));
    }

    private void listen(String address, Consumer<SimulatedWire> accept) {
        network.listen(
                life,
                address,
                socket -> {
                    SimulatedWire wire = new SimulatedWire(machine, loop, socket);
                    loop.run(() -> accept.accept(wire));
                    return wire;
                });
    }

    /** Tasks in the order in which they came, and sometimes a little later. */
    private final class OneLoop implements Loop {
        private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        private boolean due;

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
            if (!due) {
                due = true;
                loop.after(dice.oneIn(8) ? dice.between(1L, 300L) : 0, this::run);
            }
        }

        private void run() {
            due = false;
            for (int left = tasks.size(); left > 0; left--) {
                tasks.remove().run();
            }
        }

        @Override
        public Timer after(long millis, Runnable task) {
            boolean[] cancelled = new boolean[1];
            loop.after(
                    millis * 1000,
                    () -> {
                        if (!cancelled[0]) {
                            task.run();
                        }
                    });
            return () -> cancelled[0] = true;
        }

        @Override
        public long nanos() {
            return processor.nanos();
        }
    }

    private final class AllAtOnce implements Dialer {
        @Override
        public boolean hasAddress(String host, String address) {
            return Network.literal(host).equals(address);
        }

        @Override
        public void dial(List<PeerAddress> addresses, Outcome outcome) {
            if (addresses.isEmpty()) {
                loop.after(0, () -> outcome.failed("no address is known"));
                return;
            }
            int[] pending = {addresses.size()};
            boolean[] done = new boolean[1];
            for (PeerAddress address : addresses) {
                network.dial(
                        life,
                        address.toString(),
                        machine.options().tuning().connections().dial(),
                        socket -> {
                            SimulatedWire wire = new SimulatedWire(machine, loop, socket);
                            loop.run(() -> {
                                if (done[0]) {
                                    wire.close();
                                } else {
                                    done[0] = true;
                                    outcome.connected(wire);
                                }
                            });
                            return wire;
                        },
                        failure ->
                                loop.run(() -> {
                                    if (--pending[0] == 0 && !done[0]) {
                                        if (failure == Network.Failure.REFUSED) {
                                            outcome.refused();
                                        } else {
                                            outcome.failed("no answer");
                                        }
                                    }
                                }));
            }
        }
    }

    /** Each message is a packet of its own, so that a connection can break between any two. */
    private static final class OneByOne implements LinkEncoder {
        @Override
        public List<Outgoing> encode(List<Object> queued) {
            List<Outgoing> all = new ArrayList<>(queued.size());
            for (Object item : queued) {
                all.add(
                        switch (item) {
                            case QuorumMessage message -> new MessagePiece(message);
                            case Transfer transfer -> transfer;
                            default -> throw new IllegalStateException("queued: " + item);
                        });
            }
            return all;
        }

        @Override
        public void release() {}
    }

    private final class Log implements ConnectionLog {
        @Override
        public void info(String message) {
            machine.trace(message);
        }

        @Override
        public void warn(String message) {
            machine.trace(message);
        }

        @Override
        public void received(PeerLink link, QuorumMessage message) {
            machine.oldZooKeeper().ifPresent(zooKeeper -> zooKeeper.receives(message));
        }
    }
}
