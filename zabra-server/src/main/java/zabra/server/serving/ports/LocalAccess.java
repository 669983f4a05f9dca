package zabra.server.serving.ports;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import zabra.network.client.ClientListener;
import zabra.network.client.LocalSocket;
import zabra.network.client.SocketFile;
import zabra.network.timer.PeriodicTask;
import zabra.server.config.DataDirs;
import zabra.server.run.Loggers;
import zabra.server.telemetry.audit.AuditLog;
import zabra.storage.DirectoryLock;

/**
 * Keeps the socket open at which the server's system user is the super user, and records its use.
 * Thread-safe.
 */
public final class LocalAccess implements AutoCloseable {
    /** The first choice: programs that copy a data directory may fail on a socket. */
    public static final Path TEMPORARY = Path.of("/tmp");

    private static final Logger LOG = Loggers.of(LocalAccess.class);
    private static final Duration LOOK_PAUSE = Duration.ofSeconds(3);

    private final ClientListener listener;
    private final List<Path> places;
    private final LocalSocket.Service service;
    private final PeriodicTask timer = new PeriodicTask("zabra-local");
    private Optional<LocalSocket> socket = Optional.empty();
    private boolean warned;
    private boolean closed;

    private LocalAccess(ClientListener listener, List<Path> places, LocalSocket.Service service) {
        this.listener = listener;
        this.places = places;
        this.service = service;
    }

    /**
     * Where the server of a {@code dataDir} may have its socket, in the order in which it tries.
     * The server of another container can have the same first name.
     */
    public static List<Path> places(Path temporary, Path dataDir) throws IOException {
        Path real = dataDir.toRealPath();
        UUID name = UUID.nameUUIDFromBytes(real.toString().getBytes(StandardCharsets.UTF_8));
        return List.of(temporary.resolve("zabra-" + name + ".sock"), real.resolve("zabra.sock"));
    }

    /** The device and the inode of the lock file. No copy and no other volume has the same. */
    public static String identity(DataDirs dirs) throws IOException {
        Path lock = dirs.snapshotFiles().resolve(DirectoryLock.NAME);
        return String.valueOf(Files.readAttributes(lock, BasicFileAttributes.class).fileKey());
    }

    /** Opens the socket, or logs why it cannot. The caller has locked the data directory. */
    public static Optional<LocalAccess> open(
            ClientListener listener, DataDirs dirs, AuditLog audit, UnaryOperator<String> calls) {
        try {
            removeDeadSockets(dirs.data());
            LocalAccess access =
                    new LocalAccess(
                            listener,
                            places(TEMPORARY, dirs.data()),
                            new LocalSocket.Service(identity(dirs), () -> record(audit), calls));
            access.keepOpen();
            access.timer.start(LOOK_PAUSE, access::keepOpen);
            return Optional.of(access);
        } catch (IOException e) {
            warn(List.of(e.toString()));
            return Optional.empty();
        }
    }

    /** Opens a new socket if there is none, or if a cleaner of /tmp has deleted its file. */
    private synchronized void keepOpen() {
        if (closed || socket.filter(LocalSocket::isInPlace).isPresent()) {
            return;
        }
        socket.ifPresent(LocalSocket::close);
        socket = Optional.empty();
        List<String> problems = new ArrayList<>();
        for (Path file : places) {
            // A file whose time has changed counts as another file, so close() has left it.
            removeIfDead(file);
            try {
                socket = Optional.of(LocalSocket.open(listener, file, service));
                LOG.info("The system user of this server is the super user at {}", file);
                warned = false;
                return;
            } catch (IOException | RuntimeException | LinkageError e) {
                problems.add(file + ": " + e.getMessage());
            }
        }
        if (!warned) {
            warned = true;
            warn(problems);
        }
    }

    private static void warn(List<String> problems) {
        LOG.warn(
                "There is no local access for commands such as zabra top zoo.cfg: {}. Correct that,"
                        + " or set local.access=false",
                String.join("; ", problems));
    }

    /** Deletes the sockets that a killed server with this {@code dataDir} has left. */
    public static void removeDeadSockets(Path dataDir) throws IOException {
        places(TEMPORARY, dataDir).forEach(LocalAccess::removeIfDead);
    }

    private static void removeIfDead(Path place) {
        Optional<SocketFile> dead = SocketFile.at(place).filter(SocketFile::isDead);
        try {
            if (dead.isPresent()) {
                dead.get().delete();
            }
        } catch (IOException e) {
            // The socket belongs to another user. Opening this place fails, and says so.
        }
    }

    private static void record(AuditLog audit) {
        LOG.info(
                "The system user {} has connected locally, as the super user",
                LocalSocket.identities().getLast().id());
        audit.localLogin();
    }

    @Override
    public synchronized void close() {
        closed = true;
        timer.close();
        socket.ifPresent(LocalSocket::close);
    }
}
