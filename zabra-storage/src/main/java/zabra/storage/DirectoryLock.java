package zabra.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Locks a data directory against other processes, because two servers would destroy each other's
 * log. The operating system holds the lock, so it ends with the process. The file {@code
 * zabra.lock} stays, and means nothing by itself. ZooKeeper ignores it. Thread-safe.
 *
 * <p>Owners compete for the file's first byte. The winner writes its process number and then locks
 * the rest, which is all that {@link #holder} tries. So a tool that asks only delays a start.
 */
public final class DirectoryLock implements Closeable {
    /** The name of the lock file. */
    public static final String NAME = "zabra.lock";

    /** The file's first line names the process, its second one where the logs are. */
    private static final int FIRST_LINE_LENGTH = 32;

    /** How long an owner waits for a call of {@link #holder} in another process. */
    private static final int TOOL_WAIT_MILLIS = 10_000;

    /**
     * Directories locked by this process, and what was noted of their logs. The system knows locks
     * of processes only, and forgets one when its process closes the file anywhere: it must not be
     * opened here a second time. The methods that open it are synchronized, so that none has it
     * open while another takes the lock.
     */
    private static final Map<Path, String> HELD = new ConcurrentHashMap<>();

    private final Path directory;
    private final FileChannel channel;

    private DirectoryLock(Path directory, FileChannel channel) {
        this.directory = directory;
        this.channel = channel;
    }

    /**
     * Locks an existing directory.
     *
     * @throws StorageException where another server has it
     * @throws IOException where the file cannot be made, or the file system has no locks
     */
    public static DirectoryLock take(Path directory) throws IOException {
        return take(directory, TOOL_WAIT_MILLIS);
    }

    static synchronized DirectoryLock take(Path directory, int waitMillis) throws IOException {
        Path real = directory.toRealPath();
        if (HELD.putIfAbsent(real, "") != null) {
            throw taken(directory, ProcessHandle.current().pid() + "");
        }
        FileChannel channel = null;
        boolean done = false;
        try {
            channel =
                    FileChannel.open(
                            real.resolve(NAME),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE);
            if (channel.tryLock(0, 1, false) == null) {
                throw taken(directory, read(channel));
            }
            String process = Long.toString(ProcessHandle.current().pid());
            write(
                    channel,
                    0,
                    process + " ".repeat(FIRST_LINE_LENGTH - 1 - process.length()) + "\n");
            lockRest(channel, directory, waitMillis);
            done = true;
            return new DirectoryLock(real, channel);
        } finally {
            if (!done) {
                if (channel != null) {
                    channel.close();
                }
                HELD.remove(real);
            }
        }
    }

    private static void lockRest(FileChannel channel, Path directory, int waitMillis)
            throws IOException {
        for (int waited = 0; channel.tryLock(1, Long.MAX_VALUE - 1, false) == null; waited++) {
            if (waited == waitMillis) {
                throw new StorageException(
                        StorageException.Kind.MISPLACED,
                        directory.resolve(NAME)
                                + ": another process keeps a read lock on this file, probably a"
                                + " suspended zabra command. Find it with lslocks, end it, and try"
                                + " again");
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** The process that has the lock; empty where nobody has it. */
    public static synchronized OptionalLong holder(Path directory) throws IOException {
        Path real = directory.toRealPath();
        if (HELD.containsKey(real)) {
            return OptionalLong.of(ProcessHandle.current().pid());
        }
        Path file = real.resolve(NAME);
        if (!Files.exists(file)) {
            return OptionalLong.empty();
        }
        try (FileChannel channel =
                        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock(1, Long.MAX_VALUE - 1, true)) {
            return lock == null
                    ? OptionalLong.of(Long.parseLong(read(channel)))
                    : OptionalLong.empty();
        } catch (NumberFormatException e) {
            throw new IOException(file + " names no process", e);
        }
    }

    /** Notes in which directory the server keeps the transaction logs that belong to this one. */
    public void noteLogs(Path logs) throws IOException {
        Path real = logs.toRealPath();
        // Relative where it is the same: that stays true when the directory is moved.
        String line = real.equals(directory) ? "." : real.toString();
        channel.truncate(FIRST_LINE_LENGTH);
        write(channel, FIRST_LINE_LENGTH, line + "\n");
        HELD.put(directory, line);
    }

    /**
     * Where the server that uses a directory, or used it last, keeps its transaction logs; empty
     * where nobody noted it.
     */
    public static synchronized Optional<Path> logs(Path directory) throws IOException {
        Path real = directory.toRealPath();
        String line = HELD.get(real);
        if (line == null) {
            Path file = real.resolve(NAME);
            line =
                    Files.exists(file)
                            ? Files.readString(file).lines().skip(1).findFirst().orElse("")
                            : "";
        }
        return line.isEmpty() ? Optional.empty() : Optional.of(real.resolve(line).normalize());
    }

    private static StorageException taken(Path directory, String process) {
        return new StorageException(
                StorageException.Kind.MISPLACED,
                directory
                        + ": another server, process "
                        + process
                        + ", uses this directory. Stop it, or give each server a dataDir and a"
                        + " dataLogDir of its own");
    }

    /** The owner, for messages. */
    private static String read(FileChannel channel) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(FIRST_LINE_LENGTH);
        int length = Math.max(0, channel.read(text, 0));
        return new String(text.array(), 0, length, StandardCharsets.US_ASCII).strip();
    }

    private static void write(FileChannel channel, long position, String text) throws IOException {
        channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), position);
    }

    /** Lets others in. Idempotent. */
    @Override
    public void close() throws IOException {
        if (channel.isOpen()) {
            channel.close();
            HELD.remove(directory);
        }
    }
}
