package zabra.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.file.FileAlreadyExistsException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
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

    /**
     * How long the receiving thread may wait for the disk in all. The leader queues its proposals
     * behind the state, so a slow transfer makes the writers of the whole ensemble wait.
     */
    private static final int WAIT_MILLIS_MAX = 250;

    /** Each buffer allows this much more: two milliseconds for a MiB. */
    private static final double WAIT_MILLIS_PER_BUFFER = 0.25;

    private interface DiskTask {
        void run() throws IOException;
    }

    private record Write(byte[] buffer, CompletableFuture<?> done) {}

    private final Disk disk;
    private final String name;
    private final Executor writer;
    private final StorageThreads threads;
    private final Consumer<String> log;

    /** Weak, because the server may drop the tree without an installation. */
    private final WeakReference<Object> tree;

    private final ArrayDeque<Write> writes = new ArrayDeque<>();
    private CompletableFuture<?> lastTask = CompletableFuture.completedFuture(true);
    private byte[] buffer = new byte[BUFFER_BYTES];
    private int used;
    private double waitMillisLeft = WAIT_MILLIS_MAX;
    private volatile boolean discarded;
    private volatile boolean failed;

    // Only the tasks use these fields.
    private final Adler32 adler = new Adler32();
    private DiskFile file;
    private long fileBytes;
    private OutputStream out = OutputStream.nullOutputStream();

    IncomingSnapshot(
            Disk disk,
            String name,
            Object tree,
            Executor writer,
            StorageThreads threads,
            Consumer<String> log) {
        this.threads = threads;
        this.log = log;
        this.disk = disk;
        this.name = name;
        this.tree = new WeakReference<>(tree);
        this.writer = writer;
        enqueue(this::open);
    }

    private void open() throws IOException {
        file = disk.open(name);
        if (file.size() > 0) {
            throw new FileAlreadyExistsException(disk.describe(name));
        }
        out = DiskFileStreams.output(file);
        StateOutput header = new StateOutput(out, adler);
        SnapshotWriter.putHeader(header);
        header.drain();
        fileBytes = header.written();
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
            fileBytes += length;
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
        threads.beforeWaitForWriter();
        waitMillisLeft += WAIT_MILLIS_PER_BUFFER;
        while (!isDoneInAMillisecond(oldest.done)) {
            if (--waitMillisLeft <= 0) {
                report("the disk is slower than the leader");
                discard();
                return;
            }
        }
        buffer = oldest.buffer;
    }

    private static boolean isDoneInAMillisecond(CompletableFuture<?> task) {
        try {
            task.get(1, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The next call of append reports a failure.
        }
        return task.isDone();
    }

    private void report(String reason) {
        log.accept("The server writes the snapshot only after it has arrived: " + reason);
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
            awaitTasks();
            if (!failed && disk.exists(name)) {
                return true;
            }
        }
        discard();
        // The disk may have no room for two files.
        awaitTasks();
        return false;
    }

    /** Throws what a task has thrown because of a bug. */
    private void awaitTasks() {
        threads.beforeWaitForWriter();
        try {
            lastTask.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error cause) {
                throw cause;
            }
            if (!(e.getCause() instanceof RejectedExecutionException)) {
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
            // The server stops.
            failed = true;
        }
    }

    /** Deletes the file soon. If that fails, the next start deletes it. */
    void discard() {
        if (discarded) {
            return;
        }
        discarded = true;
        append(() -> {
            try (DiskFile opened = file) {
                if (opened != null) {
                    disk.delete(name);
                }
            }
        });
    }

    /** The task runs after the earlier tasks, if the file is still of use then. */
    private void enqueue(DiskTask task) {
        append(() -> {
            if (!failed && !discarded) {
                // A write behind the end would hide that somebody has truncated the file.
                if (file != null && file.size() != fileBytes) {
                    throw new IOException("another program has changed " + disk.describe(name));
                }
                task.run();
            }
        });
    }

    private void append(DiskTask task) {
        lastTask = lastTask.thenRunAsync(() -> run(task), writer);
        if (lastTask.isCompletedExceptionally()) {
            awaitTasks();
        }
    }

    private void run(DiskTask task) {
        try {
            task.run();
        } catch (IOException | UncheckedIOException e) {
            failed = true;
            report(e.toString());
        }
    }
}
