package zabra.simulator.machine;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import zabra.peer.network.BlockingPipe;
import zabra.peer.network.StatePipe;
import zabra.peer.network.SyncStorage;
import zabra.peer.network.SyncStorage.ReceivedState;
import zabra.peer.network.SyncThreads;
import zabra.peer.network.Transfer;
import zabra.peer.network.Wire;
import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.simulator.world.Dice;
import zabra.storage.SnapshotStream;
import zabra.storage.StorageException;

/** What takes long happens later, all at once. */
final class SimulatedSyncThreads implements SyncThreads {
    private static final int PIECE_BYTES = 4096;

    private final Machine machine;
    private final SimulatedThread thread;
    private final SimulatedThread loop;
    private final Dice dice;
    private final SyncStorage storage;

    SimulatedSyncThreads(Machine machine, Dice dice, SyncStorage storage) {
        this.machine = machine;
        this.thread = machine.processor().thread(ServerThread.SYNC);
        this.loop = machine.processor().thread(ServerThread.QUORUM);
        this.dice = dice;
        this.storage = storage;
    }

    @Override
    public void run(String name, Runnable task) {
        thread.after(dice.between(100L, 20_000L), () -> onDisks(task));
    }

    /** To read the log, the thread also needs the lock of the snapshots. */
    private void onDisks(Runnable task) {
        machine.dataDrive().await(thread, () -> machine.logDrive().await(thread, task));
    }

    @Override
    public void send(Transfer transfer, Wire wire, Progress progress) {
        Runnable write = () -> write(transfer, (SimulatedWire) wire, progress);
        thread.after(
                dice.between(100L, 50_000L),
                transfer instanceof Transfer.Range ? () -> onDisks(write) : write);
    }

    private void write(Transfer transfer, SimulatedWire wire, Progress progress) {
        if (!wire.isOpen()) {
            return;
        }
        try {
            Output out = new Output(wire);
            transfer.writeTo(out, storage);
            out.flush();
            progress.moved();
            loop.after(0, progress::done);
        } catch (IOException | StorageException e) {
            wire.close();
        }
    }

    /** Messages one by one, and a state in pieces, with breaks anywhere. */
    private static final class Output extends ByteArrayOutputStream implements Transfer.Output {
        private final SimulatedWire wire;

        Output(SimulatedWire wire) {
            this.wire = wire;
        }

        @Override
        public void message(QuorumMessage message) {
            wire.write(new MessagePiece(message));
        }

        @Override
        public OutputStream stream() {
            return this;
        }

        @Override
        public void flush() {
            for (int at = 0; at < count; at += PIECE_BYTES) {
                wire.writeRaw(Arrays.copyOfRange(buf, at, Math.min(count, at + PIECE_BYTES)));
            }
            reset();
        }
    }

    @Override
    public StatePipe receive(long zxid, StateReceiver receiver) {
        return new Reading(zxid, receiver);
    }

    /**
     * The production pipe. No thread can wait at its end here: each time more has come, a trial
     * shows whether the state is complete, and only then it is read.
     */
    private final class Reading implements StatePipe {
        private final long zxid;
        private final StateReceiver receiver;
        private final BlockingPipe pipe = new BlockingPipe(() -> {});
        private final ByteArrayOutputStream all = new ByteArrayOutputStream();
        private boolean done;

        Reading(long zxid, StateReceiver receiver) {
            this.zxid = zxid;
            this.receiver = receiver;
        }

        @Override
        public boolean write(byte[] bytes) {
            all.writeBytes(bytes);
            pipe.write(bytes);
            thread.after(0, this::read);
            return true;
        }

        private void read() {
            if (done) {
                return;
            }
            try {
                SnapshotStream.read(
                        new ByteArrayInputStream(all.toByteArray()),
                        new EmptyVisitor(),
                        Integer.MAX_VALUE);
                done = true;
                ReceivedState state = storage.readState(zxid, pipe, Runnable::run);
                loop.after(0, () -> receiver.received(state.tree(), state.length()));
            } catch (EOFException e) {
                // More will come.
            } catch (IOException | MarshallingException e) {
                done = true;
                loop.after(0, () -> receiver.failed(e.toString()));
            }
        }

        @Override
        public void end() {
            done = true;
            pipe.end();
        }

        @Override
        public byte[] surplus(long length) {
            return pipe.surplus(length);
        }
    }
}
