package zabra.tools.canary;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import zabra.bench.canary.Write;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;
import zabra.protocol.Paths;
import zabra.storage.DurableFiles;

/** What a canary remembers between its runs. Only one canary at a time has the file open. */
public final class StateFile implements Closeable {
    private static final int FORMAT = 1;
    private static final int BYTES_MAX = 1 << 20;
    private static final String HEX = "0x[0-9a-f]{1,16}";

    /** Closing a second channel of a file would release the lock that this process holds on it. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    /** The JSON of the file. */
    public record State(int format, String znode, List<String> servers, List<Write> lastWrites) {}

    private final Path file;
    private final Path lockFile;
    private final FileChannel lock;
    private State state;

    private StateFile(Path file, Path lockFile, FileChannel lock, State state) {
        this.file = file;
        this.lockFile = lockFile;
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

    /**
     * Opens or creates {@code zabra-canary.json} in this directory. It takes a numbered name if
     * another canary uses that file, or if the file is about other servers.
     */
    public static StateFile openIn(Path directory, String root, List<String> servers)
            throws IOException {
        for (int number = 1; ; number++) {
            Path file =
                    directory.resolve("zabra-canary" + (number == 1 ? "" : "-" + number) + ".json");
            boolean fits =
                    read(file)
                            .map(state ->
                                    Paths.parent(state.znode()).equals(root)
                                            && !Collections.disjoint(state.servers(), servers))
                            .orElse(true);
            Optional<StateFile> opened = fits ? tryOpen(file, root, servers) : Optional.empty();
            if (opened.isPresent()) {
                return opened.get();
            }
        }
    }

    private static Optional<StateFile> tryOpen(Path file, String root, List<String> servers)
            throws IOException {
        Path real = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath().normalize();
        Path lockFile = real.resolveSibling("." + real.getFileName() + ".lock");
        if (!Files.isWritable(lockFile.getParent())) {
            throw new IOException(
                    "cannot write " + real + ". Name a file in a writable directory with --state");
        }
        if (!LOCKED.add(lockFile)) {
            return Optional.empty();
        }
        FileChannel lock = null;
        StateFile opened = null;
        try {
            lock = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (lock.tryLock() != null) {
                Optional<State> stored = read(file);
                String znode = stored.map(State::znode).orElse(Paths.child(root, randomName()));
                List<Write> writes = stored.map(State::lastWrites).orElse(List.of());
                State state = new State(FORMAT, znode, servers, writes);
                write(file, state);
                opened = new StateFile(file, lockFile, lock, state);
            }
            return Optional.ofNullable(opened);
        } finally {
            if (opened == null) {
                if (lock != null) {
                    lock.close();
                }
                LOCKED.remove(lockFile);
            }
        }
    }

    static String randomName() {
        return HexFormat.of().toHexDigits(new SecureRandom().nextInt());
    }

    private static Optional<State> read(Path file) throws IOException {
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
        if (state.format() != FORMAT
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

    public synchronized State state() {
        return state;
    }

    synchronized void save(List<Write> lastWrites) throws IOException {
        if (!lastWrites.equals(state.lastWrites())) {
            State next = new State(FORMAT, state.znode(), state.servers(), lastWrites);
            write(file, next);
            state = next;
        }
    }

    @Override
    public void close() throws IOException {
        if (lock.isOpen()) {
            lock.close();
            LOCKED.remove(lockFile);
        }
    }
}
