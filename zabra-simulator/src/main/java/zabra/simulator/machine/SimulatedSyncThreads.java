package zabra.simulator.machine;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.concurrent.Executor;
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

/** Sends a history or a state in several steps, and receives a state. */
final class SimulatedSyncThreads implements SyncThreads {
    private static final int PIECE_BYTES = 4096;
    private static final int PARTS_PER_STEP_MAX = 32;
    private static final long STEP_MICROS_MAX = 2_000;

    private final Machine machine;
    private final SimulatedThread thread;
    private final SimulatedThread loop;
    private final Dice dice;
    private final SyncStorage storage;
    private final Executor writer;

    SimulatedSyncThreads(Machine machine, Dice dice, SyncStorage storage, Executor writer) {
        this.writer = writer;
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
        Sending sending = new Sending(transfer, (SimulatedWire) wire, progress);
        sending.later(dice.between(100L, 50_000L));
    }

    /**
     * One transfer. It keeps its files and its image until the last step. Messages go one by one,
     * and a state in pieces, with breaks anywhere.
     */
    private final class Sending extends ByteArrayOutputStream implements Transfer.Output {

        private final Transfer transfer;
        private final SimulatedWire wire;
        private final Progress progress;
        private Transfer.Parts parts;
        private boolean hasParts = true;
        private int sentBytes;

        Sending(Transfer transfer, SimulatedWire wire, Progress progress) {
            this.transfer = transfer;
            this.wire = wire;
            this.progress = progress;
        }

        void later(long micros) {
            thread.after(
                    micros,
                    transfer instanceof Transfer.Range ? () -> onDisks(this::step) : this::step);
        }

        private void step() {
            try {
                try {
                    if (wire.isOpen() && sendSome()) {
                        later(dice.between(10L, STEP_MICROS_MAX));
                        return;
                    }
                } catch (IOException e) {
                    wire.close();
                }
                if (parts != null) {
                    parts.close();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Returns false when all is sent. */
        private boolean sendSome() throws IOException {
            parts = parts == null ? transfer.open(storage) : parts;
            for (int left = dice.between(1, PARTS_PER_STEP_MAX); left > 0; left--) {
                if (sentBytes < count) {
                    int end = Math.min(count, sentBytes + PIECE_BYTES);
                    wire.writeRaw(Arrays.copyOfRange(buf, sentBytes, end));
                    sentBytes = end;
                } else if (hasParts) {
                    hasParts = parts.writeNext(this);
                }
            }
            progress.moved();
            boolean more = hasParts || sentBytes < count;
            if (!more) {
                loop.after(0, progress::done);
            }
            return more;
        }

        @Override
        public void message(QuorumMessage message) {
            wire.write(new MessagePiece(message));
        }

        @Override
        public OutputStream stream() {
            return this;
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
                ReceivedState state = storage.readState(zxid, pipe, writer);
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
