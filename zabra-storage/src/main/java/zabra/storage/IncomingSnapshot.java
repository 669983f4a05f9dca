package zabra.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.Adler32;
import zabra.protocol.snapshot.StateImage;

/**
 * Writes a leader's state to a temporary file while the state arrives. The file only saves time:
 * after any failure, the installation writes the tree instead, and reports a disk that still fails.
 *
 * <p>One thread at a time calls the methods. All work on the disk is a chain of tasks, so a disk
 * that hangs does not stop the receiving thread.
 */
final class IncomingSnapshot implements StateInput.TakenBytes {
    private static final int BUFFER_BYTES = 128 << 10;
    private static final int BUFFERS_MAX = 8;

    /** The leader keeps an image of its tree while the receiving thread waits for a buffer. */
    private static final int BUFFER_TIMEOUT_MILLIS = 500;

    private interface DiskTask {
        void run() throws IOException;
    }

    private record Write(byte[] buffer, CompletableFuture<?> done) {}

    private final Disk disk;
    private final String name;
    private final Executor writer;

    /** Weak, because the server may drop the tree without an installation. */
    private final WeakReference<Object> tree;

    private final ArrayDeque<Write> writes = new ArrayDeque<>();
    private CompletableFuture<?> lastTask = CompletableFuture.completedFuture(true);
    private byte[] buffer = new byte[BUFFER_BYTES];
    private int used;
    private boolean discarded;

    // Only the tasks use these fields.
    private final Adler32 adler = new Adler32();
    private DiskFile file;
    private OutputStream out = OutputStream.nullOutputStream();

    IncomingSnapshot(Disk disk, String name, Object tree, Executor writer) {
        this.disk = disk;
        this.name = name;
        this.tree = new WeakReference<>(tree);
        this.writer = writer;
        enqueue(this::open);
    }

    private void open() throws IOException {
        file = disk.open(name);
        file.truncate(0);
        out = DiskFileStreams.output(file);
        StateOutput header = new StateOutput(out, adler);
        SnapshotWriter.putHeader(header);
        header.drain();
    }

    String name() {
        return name;
    }

    @Override
    public void add(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length && !discarded; ) {
            int part = Math.min(length - done, buffer.length - used);
            System.arraycopy(bytes, offset + done, buffer, used, part);
            used += part;
            done += part;
            if (used == buffer.length) {
                writeBuffer();
                takeNextBuffer();
            }
        }
    }

    private void writeBuffer() {
        byte[] bytes = buffer;
        int length = used;
        enqueue(() -> {
            LogFormat.update(adler, bytes, 0, length);
            out.write(bytes, 0, length);
        });
        writes.add(new Write(bytes, lastTask));
        used = 0;
    }

    private void takeNextBuffer() {
        if (writes.size() < BUFFERS_MAX) {
            buffer = new byte[BUFFER_BYTES];
            return;
        }
        Write oldest = writes.remove();
        try {
            oldest.done.get(BUFFER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            buffer = oldest.buffer;
        } catch (ExecutionException | TimeoutException e) {
            discard();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            discard();
        }
    }

    /**
     * Makes the file a whole and synced snapshot, if it has the state of that tree. Otherwise
     * deletes the file.
     *
     * @return whether the file is ready to be renamed
     */
    boolean complete(Object installedTree, StateImage image, boolean digests) throws IOException {
        if (!discarded && tree.refersTo(installedTree)) {
            writeBuffer();
            enqueue(() -> {
                SnapshotWriter.putTrailer(new StateOutput(out, adler), image, digests);
                try (DiskFile whole = file) {
                    whole.sync();
                }
            });
            if (awaitTasks() && disk.exists(name)) {
                return true;
            }
        }
        discard();
        // The disk may have no room for two files.
        awaitTasks();
        return false;
    }

    private boolean awaitTasks() {
        return lastTask.handle((_, failure) -> failure == null).join();
    }

    /** Deletes the file soon. If that fails, the next start deletes it. */
    void discard() {
        if (discarded) {
            return;
        }
        discarded = true;
        lastTask = lastTask.handle((_, _) -> true);
        enqueue(() -> {
            try (DiskFile _ = file) {
                disk.delete(name);
            }
        });
    }

    /** The task runs after the earlier tasks, unless one of them has failed. */
    private void enqueue(DiskTask task) {
        lastTask =
                lastTask.thenRunAsync(
                        () -> {
                            try {
                                task.run();
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        writer);
    }
}
