package zabra.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Locks a data directory against other processes, because two servers would destroy each other's
 * log. The operating system holds the lock, so it ends with the process. The file {@code
 * zabra.lock} stays, and means nothing by itself. ZooKeeper ignores it. Thread-safe.
 *
 * <p>Owners compete for the file's first byte. The winner writes its process number and then locks
 * the rest, which is all that {@link #holder} tries. So a tool that asks never holds up a start.
 */
public final class DirectoryLock implements Closeable {
    /** The name of the lock file. */
    public static final String NAME = "zabra.lock";

    /** The file's first line names the process, its second one where the logs are. */
    private static final int FIRST_LINE_LENGTH = 32;

    /**
     * Directories locked by this process, and what was noted of their logs. The system knows locks
     * of processes only, and forgets one when its process closes the file anywhere: it must not be
     * opened here a second time. The methods that open it are synchronized, so that none has it
     * open while another takes the lock.
     */
    private static final Map<Path, String> HELD = new ConcurrentHashMap<>();

    /** Asks the operating system for an owner's lock. Tests imitate a file system without locks. */
    @FunctionalInterface
    interface Locking {
        /** Returns null if another process has the lock. */
        FileLock tryFirstByte(FileChannel channel) throws IOException;
    }

    private static final Locking SYSTEM = channel -> channel.tryLock(0, 1, false);

    private final Path directory;
    private final FileChannel channel;
    private final Consumer<String> warnings;

    /** Waits until a tool lets go of the rest of the file; null if no tool was in the way. */
    private Thread waiter;

    private DirectoryLock(Path directory, FileChannel channel, Consumer<String> warnings) {
        this.directory = directory;
        this.channel = channel;
        this.warnings = warnings;
    }

    /**
     * Locks an existing directory for a command that replaces its files.
     *
     * @throws StorageException where another server has it
     * @throws IOException where the file cannot be made, or the file system has no locks
     */
    public static DirectoryLock take(Path directory) throws IOException {
        return take(directory, false, _ -> {}, SYSTEM);
    }

    /**
     * Locks an existing directory for a server. ZooKeeper needs no lock, so a file system without
     * locks causes only a warning. An unused lock file of another user is replaced.
     *
     * @throws StorageException where another server has it
     * @throws IOException where the file cannot be made
     */
    public static DirectoryLock takeForServer(Path directory, Consumer<String> warnings)
            throws IOException {
        return take(directory, true, warnings, SYSTEM);
    }

    static synchronized DirectoryLock take(
            Path directory, boolean server, Consumer<String> warnings, Locking locking)
            throws IOException {
        Path real = directory.toRealPath();
        if (HELD.putIfAbsent(real, "") != null) {
            throw taken(directory, ProcessHandle.current().pid() + "");
        }
        FileChannel channel = null;
        boolean done = false;
        try {
            if (server) {
                removeForeign(directory);
            }
            channel = create(real.resolve(NAME));
            DirectoryLock lock = new DirectoryLock(real, channel, warnings);
            boolean locked = lock.lockFirstByte(directory, server, locking);
            String process = Long.toString(ProcessHandle.current().pid());
            lock.write(0, process + " ".repeat(FIRST_LINE_LENGTH - 1 - process.length()));
            if (locked) {
                lock.lockRest();
            }
            done = true;
            return lock;
        } finally {
            if (!done) {
                if (channel != null) {
                    channel.close();
                }
                HELD.remove(real);
            }
        }
    }

    /** Removes a lock file that this user cannot write, unless a process has locked it. */
    private static void removeForeign(Path directory) throws IOException {
        checkReadable(directory);
        Path file = directory.resolve(NAME);
        if (Files.isWritable(file) || !Files.exists(file)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(file)) {
            if (channel.tryLock(0, 1, true) == null) {
                throw taken(directory, read(channel));
            }
            Files.delete(file);
        } catch (IOException e) {
            throw unusable(file, e);
        }
    }

    /** Fails if this user cannot find out whether a server uses the directory. */
    public static void checkReadable(Path directory) throws AccessDeniedException {
        Path file = directory.resolve(NAME);
        if (!Files.isReadable(file) && Files.exists(file)) {
            throw new AccessDeniedException(
                    file.toString(),
                    null,
                    "this user cannot read the file, and a server of another user may have locked"
                            + " it. If none runs, delete the file");
        }
    }

    private static FileChannel create(Path file) throws IOException {
        try {
            return FileChannel.open(
                    file,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw unusable(file, e);
        }
    }

    private static IOException unusable(Path file, IOException failure) {
        String text = FailureText.of(failure);
        return new IOException(
                (failure instanceof FileSystemException ? text : file + ": " + text)
                        + ". Make room on its volume, and let this user write the file and its"
                        + " directory",
                failure);
    }

    /** Returns false if a server has to go on without a lock. */
    private boolean lockFirstByte(Path named, boolean server, Locking locking) throws IOException {
        try {
            if (locking.tryFirstByte(channel) != null) {
                return true;
            }
        } catch (IOException e) {
            if (writer(directory, channel).isEmpty()) {
                if (!server) {
                    throw new IOException(withoutLocks(named, e), e);
                }
                warnings.accept(withoutLocks(named, e));
                return false;
            }
        }
        throw taken(named, read(channel));
    }

    /** A suspended tool may stay in {@link #holder} for long, and must not delay a start. */
    private void lockRest() throws IOException {
        if (channel.tryLock(1, Long.MAX_VALUE - 1, false) == null) {
            waiter = Thread.ofPlatform().name("zabra-lock").daemon().start(this::awaitRest);
        }
    }

    private void awaitRest() {
        try {
            channel.lock(1, Long.MAX_VALUE - 1, false);
        } catch (IOException e) {
            // The lock was released. Until then the first byte has kept other owners out.
        }
    }

    private static String withoutLocks(Path directory, IOException failure) {
        return directory
                + ": the file system has no locks ("
                + FailureText.of(failure)
                + "). A server runs without them, but may not notice a second server in this"
                + " directory. zabra restore and zabra rescue need them. For NFS, start its lock"
                + " service, or mount it with local_lock=all";
    }

    /** Gives the warning of {@link #takeForServer} about the file system, and changes no file. */
    public static void probe(Path directory, Consumer<String> warnings) {
        // Not the lock file: to close it would release a lock of this process.
        try (Stream<Path> files = Files.list(directory);
                FileChannel channel =
                        FileChannel.open(
                                files.filter(file -> !file.endsWith(NAME))
                                        .filter(Files::isRegularFile)
                                        .findFirst()
                                        .orElse(directory))) {
            try {
                channel.tryLock(0, 1, true);
            } catch (IOException e) {
                warnings.accept(withoutLocks(directory, e));
            }
        } catch (IOException | UncheckedIOException | OverlappingFileLockException e) {
            // The check of the data reports files that cannot be read.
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
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            try {
                if (channel.tryLock(1, Long.MAX_VALUE - 1, true) != null) {
                    return OptionalLong.empty();
                }
            } catch (IOException e) {
                OptionalLong writer = writer(real, channel);
                if (writer.isEmpty()) {
                    throw new IOException(withoutLocks(directory, e), e);
                }
                return writer;
            }
            return OptionalLong.of(Long.parseLong(read(channel)));
        } catch (NumberFormatException e) {
            throw new IOException(
                    file + " names no process: the disk was full when the server started", e);
        }
    }

    /** The process that the file names, if Linux shows that it still has the file open. */
    private static OptionalLong writer(Path directory, FileChannel channel) throws IOException {
        String process = read(channel);
        if (!process.matches("\\d{1,18}")
                || Long.parseLong(process) == ProcessHandle.current().pid()) {
            return OptionalLong.empty();
        }
        long pid = Long.parseLong(process);
        return Processes.openFiles(pid).stream().anyMatch(file -> file.is(directory.resolve(NAME)))
                ? OptionalLong.of(pid)
                : OptionalLong.empty();
    }

    /** Notes in which directory the server keeps the transaction logs that belong to this one. */
    public void noteLogs(Path logs) throws IOException {
        Path real = logs.toRealPath();
        // Relative where it is the same: that stays true when the directory is moved.
        String line = real.equals(directory) ? "." : real.toString();
        if (channel.size() >= FIRST_LINE_LENGTH) {
            channel.truncate(FIRST_LINE_LENGTH);
            write(FIRST_LINE_LENGTH, line);
        }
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
                        + " dataLogDir of its own. If the process is zabra restore or zabra rescue,"
                        + " let it finish");
    }

    /** The owner, for messages. */
    private static String read(FileChannel channel) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(FIRST_LINE_LENGTH);
        int length = Math.max(0, channel.read(text, 0));
        return new String(text.array(), 0, length, StandardCharsets.US_ASCII).strip();
    }

    /** Only tools read the lines, so a full disk does not stop the owner. */
    private void write(long position, String line) throws IOException {
        try {
            channel.write(
                    ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8)), position);
        } catch (IOException e) {
            warnings.accept(
                    FailureText.of(unusable(directory.resolve(NAME), e))
                            + ". Until the next start, zabra stop may not find this server");
            // An old number may be that of another process by now.
            channel.truncate(position);
        }
    }

    /** Lets others in. Idempotent. */
    @Override
    public void close() throws IOException {
        if (channel.isOpen()) {
            channel.close();
            while (waiter != null && waiter.isAlive()) {
                LockSupport.parkNanos(100_000);
            }
            HELD.remove(directory);
        }
    }
}
