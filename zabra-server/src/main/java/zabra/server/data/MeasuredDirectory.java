package zabra.server.data;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.network.threads.Work;
import zabra.peer.port.Clock;
import zabra.server.telemetry.status.ServerStatus.SnapshotFile;

/**
 * Keeps the size and the newest snapshot of a data directory, so that no monitor waits for its
 * disk. A disk that hangs holds one background thread, and the values grow old. Thread-safe.
 */
public final class MeasuredDirectory {
    private static final Pattern SNAPSHOT =
            Pattern.compile("snapshot\\.([0-9a-f]{1,16})(\\.gz|\\.snappy)?");

    private static final long PAUSE_MILLIS_MIN = 250;
    private static final long PAUSE_MILLIS_MAX = 5_000;

    /** A directory with many files gets longer pauses, so that it costs about 1 % of a core. */
    private static final int PAUSE_FACTOR = 100;

    /**
     * @param number counts the listings in the order of their beginnings
     * @param millis when it began, by the monotonic clock
     */
    private record Listing(long number, long millis, long bytes, Optional<SnapshotFile> newest) {}

    private enum State {
        IDLE,
        /** The thread is listing, or pausing afterwards. */
        BUSY,
        /** The same, and another listing must follow. */
        DUE,
        CLOSED;

        State asked() {
            return switch (this) {
                case IDLE -> BUSY;
                case BUSY, DUE -> DUE;
                case CLOSED -> CLOSED;
            };
        }
    }

    private final Path directory;
    private final Clock clock;
    private final AtomicLong listings = new AtomicLong();
    private final AtomicReference<Listing> last;
    private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);

    /** Waits for the first listing. */
    MeasuredDirectory(Path directory, Clock clock) {
        this.directory = directory;
        this.clock = clock;
        last = new AtomicReference<>(list());
    }

    /** The bytes of the files directly in the directory; -1 if it could not be read. */
    public long bytes() {
        return last.get().bytes;
    }

    public Optional<SnapshotFile> newestSnapshot() {
        return last.get().newest;
    }

    long ageMillis() {
        long begun = last.get().millis;
        return clock.monotonicMillis() - begun;
    }

    /** Lists the directory in the background: at once, or after the present pause. */
    void measureSoon() {
        if (state.get() != State.DUE && state.getAndUpdate(State::asked) == State.IDLE) {
            Work.STATUS.execute(this::measureAndPause);
        }
    }

    private void measureAndPause() {
        long begun = clock.monotonicMillis();
        try {
            measure();
        } finally {
            long pause =
                    Math.clamp(
                            PAUSE_FACTOR * (clock.monotonicMillis() - begun),
                            PAUSE_MILLIS_MIN,
                            PAUSE_MILLIS_MAX);
            CompletableFuture.delayedExecutor(pause, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::endPause);
        }
    }

    private void endPause() {
        if (!state.compareAndSet(State.BUSY, State.IDLE)
                && state.compareAndSet(State.DUE, State.BUSY)) {
            Work.STATUS.execute(this::measureAndPause);
        }
    }

    /** Waits for the disk. */
    void measure() {
        last.accumulateAndGet(list(), (old, now) -> now.number > old.number ? now : old);
    }

    void close() {
        state.set(State.CLOSED);
    }

    private Listing list() {
        long number = listings.incrementAndGet();
        long millis = clock.monotonicMillis();
        long bytes = 0;
        Optional<SnapshotFile> newest = Optional.empty();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                try {
                    BasicFileAttributes found =
                            Files.readAttributes(file, BasicFileAttributes.class);
                    bytes += found.size();
                    newest = newer(newest, file, found);
                } catch (NoSuchFileException e) {
                    // The purge has deleted the file after the listing.
                }
            }
            return new Listing(number, millis, bytes, newest);
        } catch (IOException | UncheckedIOException e) {
            return new Listing(number, millis, -1, newest);
        }
    }

    private static Optional<SnapshotFile> newer(
            Optional<SnapshotFile> known, Path file, BasicFileAttributes attributes) {
        Matcher name = SNAPSHOT.matcher(file.getFileName().toString());
        if (!name.matches()) {
            return known;
        }
        long zxid = Long.parseUnsignedLong(name.group(1), 16);
        long seconds = attributes.lastModifiedTime().toMillis() / 1000;
        return known.filter(other -> other.zxid() >= zxid)
                .or(() -> Optional.of(new SnapshotFile(zxid, seconds)));
    }
}
