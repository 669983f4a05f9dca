package zabra.server.serving.ports;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import zabra.network.client.ClientListener;
import zabra.network.client.LocalSocket;
import zabra.server.run.Loggers;
import zabra.server.telemetry.audit.AuditLog;

/** Opens the socket at which the server's system user is the super user, and records its use. */
public final class LocalAccess {
    /** The first choice: programs that copy a data directory may fail on a socket. */
    public static final Path TEMPORARY = Path.of("/tmp");

    private static final Logger LOG = Loggers.of(LocalAccess.class);

    private LocalAccess() {}

    /**
     * Where the server of a {@code dataDir} may have its socket, in the order in which it tries.
     */
    public static List<Path> places(Path temporary, Path dataDir) throws IOException {
        Path real = dataDir.toRealPath();
        UUID name = UUID.nameUUIDFromBytes(real.toString().getBytes(StandardCharsets.UTF_8));
        return List.of(temporary.resolve("zabra-" + name + ".sock"), real.resolve("zabra.sock"));
    }

    /** Whether there is a socket, and no link or ordinary file. */
    public static boolean isSocket(Path file) {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                    .isOther();
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Opens the socket, or logs why it cannot. The caller has locked the data directory, so a
     * socket that exists is left from a killed server.
     */
    public static Optional<LocalSocket> open(
            ClientListener listener, Path dataDir, AuditLog audit, UnaryOperator<String> calls) {
        List<String> problems = new ArrayList<>();
        try {
            removeSockets(dataDir);
            for (Path file : places(TEMPORARY, dataDir)) {
                try {
                    LocalSocket socket =
                            LocalSocket.open(listener, file, () -> record(audit), calls);
                    LOG.info("The system user of this server is the super user at {}", file);
                    return Optional.of(socket);
                } catch (IOException e) {
                    problems.add(file + ": " + e.getMessage());
                }
            }
        } catch (IOException | RuntimeException | LinkageError e) {
            problems.add(e.toString());
        }
        LOG.warn(
                "There is no local access for commands such as zabra top zoo.cfg: {}. Correct that,"
                        + " or set local.access=false",
                String.join("; ", problems));
        return Optional.empty();
    }

    /** Deletes the socket that a killed server with this {@code dataDir} has left, if any. */
    public static void removeSockets(Path dataDir) throws IOException {
        places(TEMPORARY, dataDir).forEach(LocalAccess::removeStale);
    }

    private static void removeStale(Path file) {
        try {
            if (isSocket(file)) {
                Files.delete(file);
            }
        } catch (IOException e) {
            // It belongs to another user. Opening this place fails, and says so.
        }
    }

    private static void record(AuditLog audit) {
        LOG.info(
                "The system user {} has connected locally, as the super user",
                LocalSocket.identities().getLast().id());
        audit.localLogin();
    }
}
