package zabra.tools.canary;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;

/**
 * The hidden file beside a state file. Its lock keeps other canaries out. It also holds the newest
 * write, because the state file is too large to be replaced after each write. Thread-safe.
 */
final class StateLock implements Closeable {
    /** Each note has this length, so that it covers the note before. */
    private static final int NOTE_BYTES = 4_096;

    /** Closing a second channel of a file would release the lock that this process holds on it. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel channel;

    private StateLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Empty if another canary has the lock. */
    static Optional<StateLock> tryTake(Path realStateFile) throws IOException {
        Path file = realStateFile.resolveSibling("." + realStateFile.getFileName() + ".lock");
        if (!Files.isWritable(file.getParent())) {
            throw new IOException(
                    "cannot write %s. Name a file in a writable directory with --state"
                            .formatted(realStateFile));
        }
        if (!LOCKED.add(file)) {
            return Optional.empty();
        }
        FileChannel channel = null;
        StateLock taken = null;
        try {
            channel =
                    FileChannel.open(
                            file,
                            StandardOpenOption.CREATE,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE);
            taken = tryLock(channel, file) ? new StateLock(file, channel) : null;
            return Optional.ofNullable(taken);
        } finally {
            if (taken == null) {
                if (channel != null) {
                    channel.close();
                }
                LOCKED.remove(file);
            }
        }
    }

    /** The system's own message names no file. */
    private static boolean tryLock(FileChannel channel, Path file) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (IOException e) {
            throw new IOException(
                    "cannot lock %s: %s. With --state, name a file on a file system that has locks"
                            .formatted(file, e.getMessage()),
                    e);
        }
    }

    /** Empty if there is no note, or if a power failure has torn it. */
    Optional<StateFile.Note> read() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(NOTE_BYTES);
        int length = Math.max(0, channel.read(bytes, 0));
        try {
            Object json = JsonReader.read(new String(bytes.array(), 0, length, UTF_8));
            return Optional.of(JsonRecords.read(StateFile.Note.class, json));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The note survives a kill when this returns, and a power failure after {@link #sync}. */
    void write(StateFile.Note note) throws IOException {
        String json = JsonRecords.write(note).toString();
        ByteBuffer bytes =
                ByteBuffer.wrap(
                        (json + " ".repeat(Math.max(0, NOTE_BYTES - json.length())))
                                .getBytes(UTF_8));
        while (bytes.hasRemaining()) {
            channel.write(bytes, bytes.position());
        }
    }

    void sync() throws IOException {
        channel.force(false);
    }

    @Override
    public void close() throws IOException {
        if (channel.isOpen()) {
            channel.close();
            LOCKED.remove(file);
        }
    }
}
