package zabra.tools.aot;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;
import zabra.tools.dev.ServerFiles;

/**
 * The temporary directory of one training. A process may have only one such directory at a time,
 * because the process loses a file's lock when it closes any channel of that file.
 *
 * <p>A killed training leaves its directory, which may take memory until the next boot. So the next
 * training deletes that directory. A file lock shows whether a training still runs. A process id
 * cannot show that, because containers can share {@code /dev/shm} without seeing each other's
 * processes.
 */
final class TrainingDirectory implements Closeable {

    private static final String PREFIX = "zabra-aot-";
    private static final long NEEDED_BYTES = 1L << 30;

    /**
     * A training locks this file, and then writes a byte. So an empty file without a lock may
     * belong to a training that is just beginning.
     */
    private static final String LOCK = "training.lock";

    private final Path path;
    private final FileChannel lock;

    private TrainingDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /** Prefers memory to {@code /tmp}, which may be on the disk of a server's log. */
    static TrainingDirectory create() throws IOException {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        Path memory = Path.of("/dev/shm");
        boolean inMemory =
                temporary.equals(Path.of("/tmp"))
                        && Files.isWritable(memory)
                        && memory.toFile().getUsableSpace() >= NEEDED_BYTES;
        return createIn(inMemory ? memory : temporary);
    }

    static TrainingDirectory createIn(Path parent) throws IOException {
        Path path = Files.createTempDirectory(parent, PREFIX);
        FileChannel lock = FileChannel.open(path.resolve(LOCK), CREATE_NEW, WRITE);
        TrainingDirectory own = new TrainingDirectory(path, lock);
        try (DirectoryStream<Path> others = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (Path other : others) {
                own.deleteIfEnded(other);
            }
            lock.lock();
            lock.write(ByteBuffer.allocate(1));
        } catch (IOException | DirectoryIteratorException e) {
            System.err.printf(
                    "zabra: %s could not be locked (%s). If this training is killed, delete that"
                            + " directory.%n",
                    path, e);
        }
        return own;
    }

    Path path() {
        return path;
    }

    /** Appends to a file of this directory. The JVM makes a cache read-only. */
    void append(String name, byte[] bytes) throws IOException {
        Path file = path().resolve(name);
        var _ = file.toFile().setWritable(true);
        Files.write(file, bytes, APPEND);
    }

    private void deleteIfEnded(Path other) {
        Path file = other.resolve(LOCK);
        try {
            if (Files.isDirectory(other, NOFOLLOW_LINKS)
                    && Files.getOwner(other, NOFOLLOW_LINKS).equals(Files.getOwner(path))
                    && Files.size(file) > 0) {
                try (FileChannel channel = FileChannel.open(file, WRITE)) {
                    if (channel.tryLock() != null && Files.exists(file)) {
                        new TrainingDirectory(other, channel).close();
                    }
                }
            }
        } catch (NoSuchFileException ignored) {
            // The other training is just beginning or ending.
        } catch (IOException | UncheckedIOException e) {
            System.err.println("zabra: " + other + " could not be deleted: " + e.getMessage());
        }
    }

    /** Deletes the directory. After Ctrl-C, two threads call this method. */
    @Override
    public synchronized void close() throws IOException {
        if (!Files.exists(path)) {
            lock.close();
            return;
        }
        // The lock file goes last, so that the next training completes an interrupted deletion.
        try (lock;
                Stream<Path> entries = Files.list(path)) {
            for (Path entry : entries.filter(each -> !each.endsWith(LOCK)).toList()) {
                ServerFiles.delete(entry);
            }
            Files.deleteIfExists(path.resolve(LOCK));
        }
        ServerFiles.delete(path);
    }
}
