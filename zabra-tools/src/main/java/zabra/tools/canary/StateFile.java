package zabra.tools.canary;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import zabra.bench.canary.Event;
import zabra.bench.canary.Gap;
import zabra.bench.canary.History;
import zabra.bench.canary.Write;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;
import zabra.protocol.Paths;
import zabra.storage.DurableFiles;

/**
 * What a canary remembers between its runs. Only one canary at a time has the file open.
 * Thread-safe.
 */
public final class StateFile implements Closeable {
    /** Release 0.6.0 refuses format 2, so it cannot overwrite the findings. */
    private static final int FORMAT = 2;

    private static final int BYTES_MAX = 16 << 20;
    private static final String HEX = "0x[0-9a-f]{1,16}";

    /** The JSON of the file. */
    public record State(
            int format,
            String znode,
            List<String> servers,
            List<Write> lastWrites,
            Optional<History> history) {

        public History past() {
            return history.orElse(History.empty(false));
        }

        /** Whether a canary with this file has written. */
        boolean isUsed() {
            return !lastWrites.isEmpty() || past().hasBegun();
        }

        private State with(List<Write> writes, History past) {
            return new State(FORMAT, znode, servers, writes, Optional.of(past));
        }
    }

    /**
     * The JSON in the {@link StateLock}.
     *
     * @param savedMillis the duration of the history that the state file had by then
     * @param unsaved whether the last attempt to replace the state file has failed
     */
    public record Note(String znode, long savedMillis, Write newest, boolean unsaved) {}

    private final Path file;
    private final Path real;
    private final StateLock lock;
    private volatile State state;
    private volatile boolean unsaved;
    private volatile Optional<Write> newestWrite = Optional.empty();

    private StateFile(Path file, Path real, StateLock lock, State state) {
        this.file = file;
        this.real = real;
        this.lock = lock;
        this.state = state;
    }

    /** Opens or creates this file. The canary's znode is a child of {@code root}. */
    public static StateFile open(Path file, String root, List<String> servers) throws IOException {
        Optional<State> stored = read(file);
        if (stored.isPresent() && !Paths.parent(stored.get().znode()).equals(root)) {
            throw new IOException(
                    "%s belongs to a canary below %s. Use that --path, or another --state"
                            .formatted(file, Paths.parent(stored.get().znode())));
        }
        return tryOpen(file, root, servers)
                .orElseThrow(() ->
                        new IOException(
                                "another canary uses " + file + ". Give this one its own --state"));
    }

    /** Empty if another canary uses the file. A file that exists stays as it is. */
    static Optional<StateFile> tryOpen(Path file, String root, List<String> servers)
            throws IOException {
        Path real = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath().normalize();
        Optional<StateLock> lock = StateLock.tryTake(real);
        if (lock.isEmpty()) {
            return Optional.empty();
        }
        try {
            Optional<State> stored = read(file);
            State state =
                    stored.map(old ->
                                    new State(
                                            old.format(),
                                            old.znode(),
                                            servers,
                                            old.lastWrites(),
                                            old.history()))
                            .orElseGet(() -> newState(real, root, servers, true));
            StateFile opened = new StateFile(file, real, lock.get(), state);
            lock.get()
                    .read()
                    .filter(note -> isValid(note.newest()))
                    .ifPresent(note -> opened.apply(note, stored.isPresent()));
            if (stored.isEmpty()) {
                write(file, opened.state);
            }
            return Optional.of(opened);
        } catch (IOException e) {
            lock.get().close();
            throw e;
        }
    }

    /** The znode's name begins with a hash of the path, by which a canary finds a lost file. */
    private static State newState(
            Path real, String root, List<String> servers, boolean seeksPredecessor) {
        String name = HexFormat.of().toHexDigits(real.toString().hashCode()) + "-" + randomName();
        History history = History.empty(seeksPredecessor);
        return new State(FORMAT, Paths.child(root, name), servers, List.of(), Optional.of(history));
    }

    private void apply(Note note, boolean isStored) {
        if (!isStored) {
            missEarlierWrites(
                    "An earlier canary has written %s, and its state file %s is gone."
                            .formatted(note.znode(), file));
        } else if (note.znode().equals(state.znode())) {
            if (note.savedMillis() > state.past().span().durationMillis()) {
                missEarlierWrites("Somebody has replaced " + file + " with an older copy.");
            }
            if (note.unsaved()) {
                missEarlierWrites("An earlier run could not save its findings in " + file + ".");
            }
            state = state.with(note.newest().after(state.lastWrites()), state.past());
        }
    }

    /** The result will be incomplete for this reason. */
    void missEarlierWrites(String reason) {
        Event.Notice gap = new Event.Notice(System.currentTimeMillis(), Gap.EARLIER_WRITES, reason);
        state = state.with(state.lastWrites(), state.past().with(gap));
    }

    /**
     * Begins a new check with a new znode. Call it before the run.
     *
     * @return the file that keeps the old check, if there was one
     */
    public Optional<Path> reset() throws IOException {
        Optional<Path> kept = Optional.empty();
        if (state.isUsed()) {
            kept =
                    Optional.of(
                            file.resolveSibling(
                                    file.getFileName() + "." + Paths.name(state.znode())));
            write(kept.get(), state);
        }
        State next = newState(real, Paths.parent(state.znode()), state.servers(), false);
        write(file, next);
        state = next;
        return kept;
    }

    static String randomName() {
        return HexFormat.of().toHexDigits(new SecureRandom().nextInt());
    }

    /** Empty if the file is missing or empty. */
    static Optional<State> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String invalid = file + " is not the state file of a canary. Name another with --state";
        if (!Files.isRegularFile(file) || Files.size(file) > BYTES_MAX) {
            throw new IOException(invalid);
        }
        String text = new String(Files.readAllBytes(file), UTF_8);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        State state;
        try {
            state = JsonRecords.read(State.class, JsonReader.read(text));
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(invalid, e);
        }
        if (state.format() != (state.history().isPresent() ? FORMAT : 1)
                || !Paths.isValid(state.znode())
                || !state.lastWrites().stream().allMatch(StateFile::isValid)) {
            throw new IOException(invalid);
        }
        return Optional.of(state);
    }

    private static boolean isValid(Write write) {
        return write.session().matches(HEX)
                && write.czxid().matches(HEX)
                && write.mzxid().matches(HEX);
    }

    private static void write(Path file, State state) throws IOException {
        byte[] json = (JsonRecords.write(state) + "\n").getBytes(UTF_8);
        DurableFiles.replace(file, out -> out.write(json));
    }

    public Path path() {
        return file;
    }

    public State state() {
        return state;
    }

    /** Replaces the file. */
    synchronized void save(List<Write> lastWrites, History history) throws IOException {
        State next = state.with(lastWrites, history);
        boolean written = false;
        try {
            write(file, next);
            state = next;
            written = true;
        } finally {
            if (unsaved == written) {
                unsaved = !written;
                writeNote();
            }
        }
    }

    /** Waits for no disk. The write outlives a power failure after {@link #syncNewest}. */
    void remember(Write newest) throws IOException {
        newestWrite = Optional.of(newest);
        writeNote();
    }

    private void writeNote() throws IOException {
        synchronized (lock) {
            State saved = state;
            Optional<Write> newest = newestWrite.or(() -> saved.lastWrites().stream().findFirst());
            if (newest.isPresent()) {
                lock.write(
                        new Note(
                                saved.znode(),
                                saved.past().span().durationMillis(),
                                newest.get(),
                                unsaved));
            }
        }
    }

    void syncNewest() throws IOException {
        lock.sync();
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
