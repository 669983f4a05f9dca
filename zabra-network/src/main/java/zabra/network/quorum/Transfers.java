package zabra.network.quorum;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.threads.Work;
import zabra.peer.network.BlockingPipe;
import zabra.peer.network.StatePipe;
import zabra.peer.network.SyncStorage;
import zabra.peer.network.SyncStorage.ReceivedState;
import zabra.peer.network.SyncThreads;
import zabra.peer.network.Transfer;
import zabra.peer.network.Wire;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.QuorumCodec;
import zabra.protocol.quorum.QuorumMessage;

/**
 * Sends histories and states, and receives states, each on a thread of its own that waits for the
 * disk and for the other server. So much is on its way to a learner, and no more, that memory does
 * not depend on the size of what is sent.
 */
final class Transfers implements SyncThreads {
    private static final Logger LOG = LoggerFactory.getLogger(Transfers.class);
    private static final int PIECE_BYTES = 64 << 10;
    private static final int PIECES_IN_FLIGHT_MAX = 16;
    private static final int STOP_SECONDS_MAX = 2;

    /** How seldom progress is told: a fraction of the shortest tick. */
    private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SyncStorage storage;
    private final QuorumLoop loop;
    private final FatalErrors fatal;

    /** Writes received states to the disk. */
    private final ThreadPoolExecutor writer =
            new ThreadPoolExecutor(
                    1,
                    1,
                    0,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().daemon().name("zabra-sync-writer").factory());

    Transfers(SyncStorage storage, QuorumLoop loop, FatalErrors fatal) {
        this.storage = storage;
        this.loop = loop;
        this.fatal = fatal;
        writer.prestartCoreThread();
    }

    /** Ends the writing of a received state. It waits only some seconds for a disk that hangs. */
    void stop() {
        writer.shutdown();
        try {
            if (!writer.awaitTermination(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
                LOG.warn("The disk has not finished a write to the temporary file of a snapshot");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** What goes wrong in the task is our own fault, and the end of the process. */
    @Override
    public void run(String name, Runnable task) {
        Work.SYNC.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                fatal.end(
                        "A thread that synchronizes another server ("
                                + name
                                + ") failed because of an internal error.",
                        e);
            }
        });
    }

    @Override
    public void send(Transfer transfer, Wire wire, Progress progress) {
        run("sender", () -> write(transfer, ((NettyWire) wire).channel(), progress));
    }

    private void write(Transfer transfer, Channel channel, Progress progress) {
        String to = String.valueOf(channel.remoteAddress());
        long start = System.nanoTime();
        try (LinkStream out = new LinkStream(channel, progress);
                Transfer.Parts parts = transfer.open(storage)) {
            while (parts.writeNext(out)) {
                // The stream waits for the learner.
            }
            out.flush();
            LOG.info(
                    "Sent a {} of {} bytes to {} in {} ms",
                    transfer.what(),
                    out.total,
                    to,
                    (System.nanoTime() - start) / 1_000_000);
            loop.execute(progress::done);
        } catch (ClosedChannelException e) {
            LOG.info("{} closed the connection while a {} was sent", to, transfer.what());
            channel.close();
        } catch (IOException e) {
            LOG.error("Cannot send a {} to {}", transfer.what(), to, e);
            channel.close();
        }
    }

    @Override
    public StatePipe receive(long zxid, StateReceiver receiver) {
        BlockingPipe pipe = new BlockingPipe(() -> loop.execute(receiver::hasRoom));
        run("receiver", () -> read(zxid, pipe, receiver));
        return pipe;
    }

    private void read(long zxid, BlockingPipe pipe, StateReceiver receiver) {
        try {
            ReceivedState state = storage.readState(zxid, pipe, writer);
            loop.execute(() -> receiver.received(state.tree(), state.length()));
        } catch (IOException | MarshallingException e) {
            loop.execute(() -> receiver.failed(e.toString()));
        }
    }

    /** The way into a channel, in pieces; waits while too many of them are not yet written. */
    private static final class LinkStream extends OutputStream implements Transfer.Output {
        private final Channel channel;
        private final Semaphore credits = new Semaphore(PIECES_IN_FLIGHT_MAX);
        private final Progress progress;
        private final JuteWriter encoded = new JuteWriter(4096);
        private ByteBuf piece;
        private long total;
        private long reportedAt = System.nanoTime();

        LinkStream(Channel channel, Progress progress) {
            this.channel = channel;
            this.progress = progress;
        }

        @Override
        public void message(QuorumMessage message) throws IOException {
            QuorumCodec.write(encoded, message);
            write(encoded.array(), 0, encoded.position());
            encoded.clear();
        }

        @Override
        public OutputStream stream() {
            return this;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, bytes.length);
            int done = 0;
            while (done < length) {
                if (piece == null) {
                    waitForCredit();
                    reportProgress();
                    piece = channel.alloc().directBuffer(PIECE_BYTES, PIECE_BYTES);
                }
                int part = Math.min(length - done, piece.writableBytes());
                piece.writeBytes(bytes, offset + done, part);
                done += part;
                total += part;
                if (!piece.isWritable()) {
                    flush();
                }
            }
        }

        private void waitForCredit() throws IOException {
            try {
                do {
                    if (!channel.isActive()) {
                        throw new ClosedChannelException();
                    }
                } while (!credits.tryAcquire(1, TimeUnit.SECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while sending");
            }
        }

        /** There is room for a piece because earlier ones have gone. */
        private void reportProgress() {
            long now = System.nanoTime();
            if (now - reportedAt >= PROGRESS_NANOS) {
                reportedAt = now;
                progress.moved();
            }
        }

        @Override
        public void flush() {
            if (piece != null) {
                ByteBuf full = piece;
                piece = null;
                channel.writeAndFlush(full).addListener(_ -> credits.release());
            }
        }

        /** Releases what was not written. */
        @Override
        public void close() {
            if (piece != null) {
                piece.release();
                piece = null;
            }
        }
    }
}
