package zabra.cli.terminal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import zabra.storage.FileAccess;

/** Standard output that reports errors, such as a full disk. {@code System.out} hides them. */
public final class StandardOutput extends OutputStream {
    private static final Path FILE = Path.of("/dev/stdout");

    private final FileOutputStream out = new FileOutputStream(FileDescriptor.out);
    private final Consumer<String> complaint;
    private final boolean repeatsFailure;
    private volatile IOException failure;
    private volatile boolean lost;

    /** Runs before the next write; null for nothing. */
    private volatile Runnable beforeWrite;

    /** For a caller that reports the exceptions. */
    public StandardOutput() {
        this(_ -> {}, true);
    }

    /**
     * For a {@code PrintWriter}, which hides exceptions and remembers the first one. Later writes
     * throw nothing, because a writer would encode its full buffer again for each word.
     *
     * @param complaint is told once when output is lost
     */
    public StandardOutput(Consumer<String> complaint) {
        this(complaint, false);
    }

    private StandardOutput(Consumer<String> complaint, boolean repeatsFailure) {
        this.complaint = complaint;
        this.repeatsFailure = repeatsFailure;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    /** After a failure it writes no more, so that the output has no gap. */
    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (failure != null) {
            if (repeatsFailure) {
                throw failure;
            }
            return;
        }
        if (beforeWrite != null) {
            beforeWrite.run();
            beforeWrite = null;
        }
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            throw fail(e);
        }
    }

    /**
     * Syncs the output if it is a file: some file systems report a full disk only then. It stays
     * open.
     */
    @Override
    public void close() throws IOException {
        if (Files.isRegularFile(FILE)) {
            try {
                FileDescriptor.out.sync();
            } catch (IOException e) {
                throw fail(e);
            }
        }
    }

    /**
     * If the output is a file, leaves that file to its owner and its group, or gives a warning.
     * That happens at the first write, because a command that fails earlier may share the file of a
     * log.
     */
    public void closeToOthers(Consumer<String> warning) {
        beforeWrite = () -> closeFile(warning);
    }

    private static void closeFile(Consumer<String> warning) {
        try {
            if (Files.isRegularFile(FILE)) {
                FileAccess.closeToOthers(FILE);
            }
        } catch (IOException notPermitted) {
            warning.accept(
                    "Other users of this machine may read the output, because this user cannot"
                            + " change the mode of its file. Run chmod o= on that file, and set"
                            + " umask 027 before the next run");
        }
    }

    /** Whether the output is a file, and the next write would come after other bytes. */
    public boolean followsOtherBytes() throws IOException {
        return Files.isRegularFile(FILE) && out.getChannel().position() > 0;
    }

    /** Whether standard error goes into the same file or pipe. {@code /dev/null} does not count. */
    public boolean takesStandardError() {
        try {
            return Files.isSameFile(FILE, Path.of("/dev/stderr"))
                    && !Files.isSameFile(FILE, Path.of("/dev/null"));
        } catch (IOException noSuchNames) {
            return false;
        }
    }

    /**
     * Whether a write has failed, unless the reader of a pipe wanted no more, as {@code head} does.
     */
    public boolean isLost() {
        return lost;
    }

    /** The system translates its errors, so this compares with a pipe that it breaks itself. */
    private static boolean isBrokenPipe(IOException cause) {
        try {
            Pipe pipe = Pipe.open();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                pipe.source().close();
                sink.write(ByteBuffer.allocate(1));
            }
            return false;
        } catch (IOException broken) {
            return Objects.equals(broken.getMessage(), cause.getMessage());
        }
    }

    private IOException fail(IOException cause) {
        failure = new IOException("standard output is incomplete: " + Failure.text(cause), cause);
        lost = !isBrokenPipe(cause);
        if (lost) {
            complaint.accept(failure.getMessage());
        }
        return failure;
    }
}
