package zabra.tools.connect;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.operations.Operations;
import zabra.admin.reports.NextFlags;
import zabra.admin.survey.Survey;
import zabra.client.ConnectString;
import zabra.network.client.LocalSocket;
import zabra.server.config.DataDirs;
import zabra.server.serving.ports.LocalAccess;
import zabra.storage.DirectoryLock;
import zabra.tools.data.DataLocation;

/** A server on this machine that takes this process for the super user. */
public final class LocalTarget {
    /** The client library needs an address. The sockets of {@link #connector} ignore it. */
    public static final ConnectString ADDRESS =
            ConnectString.of(InetSocketAddress.createUnresolved("127.0.0.1", 1));

    private static final int TIMEOUT_MILLIS = 10_000;

    private final Path socket;
    private final Path dataDir;

    private LocalTarget(Path socket, Path dataDir) {
        this.dataDir = dataDir;
        this.socket = socket;
    }

    /**
     * Finds the server of a zoo.cfg or a data directory.
     *
     * @throws IOException if there is none, or it refuses this process; with what to do
     */
    public static LocalTarget of(DataLocation location) throws IOException {
        return of(location, TIMEOUT_MILLIS);
    }

    /** For a command that also works if that server is stopped, frozen, or another user's. */
    public static Optional<LocalTarget> ifRunning(DataLocation location) {
        try {
            return Optional.of(of(location, Call.LOOK_MILLIS));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static LocalTarget of(DataLocation location, int timeoutMillis) throws IOException {
        Set<Path> candidates = location.possibleDataDirs();
        for (Path candidate : candidates) {
            Optional<LocalTarget> found =
                    using(new DataDirs(candidate, candidate, false), timeoutMillis);
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw new IOException(
                "no Zabra server on this machine is using "
                        + candidates.stream()
                                .map(Path::toString)
                                .collect(Collectors.joining(" or "))
                        + ". Start that server, run this command on its machine, or use --server"
                        + " with a login");
    }

    /** Empty if no server uses these directories. */
    private static Optional<LocalTarget> using(DataDirs dirs, int timeoutMillis)
            throws IOException {
        Path lock = dirs.snapshotFiles().resolve(DirectoryLock.NAME);
        if (!Files.exists(lock)) {
            return Optional.empty();
        }
        Optional<LocalTarget> found = find(LocalAccess.TEMPORARY, dirs, timeoutMillis);
        if (found.isPresent()) {
            return found;
        }
        if (!LocalSocket.isOwn(lock)) {
            String owner = Files.getOwner(lock).getName();
            throw new IOException(
                    "only the user who runs the server has local access. The server's files belong"
                            + " to the user "
                            + owner
                            + ". Run this command as that user, for example with sudo -u "
                            + owner);
        }
        OptionalLong process = DirectoryLock.holder(dirs.snapshotFiles());
        if (process.isEmpty()) {
            return Optional.empty();
        }
        // A service may have a /tmp of its own.
        return Optional.of(
                find(Path.of("/proc/" + process.getAsLong() + "/root/tmp"), dirs, timeoutMillis)
                        .orElseThrow(() ->
                                new IOException(
                                        "the server of "
                                                + dirs.data()
                                                + " offers no local access here. It may still be"
                                                + " starting, have local.access=false, be an older"
                                                + " release, or run as another user or in another"
                                                + " container. See its log, or use --server with a"
                                                + " login")));
    }

    private static Optional<LocalTarget> find(Path temporary, DataDirs dirs, int timeoutMillis)
            throws IOException {
        for (Path socket : LocalAccess.places(temporary, dirs.data())) {
            LocalTarget target = new LocalTarget(socket, dirs.data());
            if (target.isListening(timeoutMillis)) {
                return Optional.of(target);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns false without a socket of this user, and for that of a killed server. Fails if the
     * server refuses this process. Otherwise a server answers the word, even if that is not
     * allowed.
     */
    private boolean isListening(int timeoutMillis) throws IOException {
        try {
            if (!exchange("ruok", timeoutMillis).isEmpty()) {
                return true;
            }
        } catch (AdminException e) {
            if (e.getCause() instanceof ConnectException) {
                return false;
            }
            throw e;
        }
        throw new IOException(
                "the server refuses the connection at "
                        + socket
                        + ", and its log says why. Run this as its user, in its container");
    }

    /**
     * Tells the server the flags of its next start. It ignores a failure, because the server then
     * reports restart-unknown.
     */
    public void noteFlags(NextFlags flags) {
        try (LocalRoute route = new LocalRoute(this, Call.LOOK_MILLIS)) {
            route.greet();
            if (!route.needsSession()) {
                var _ = route.call(Operations.NOTE_FLAGS.with(flags));
            }
        } catch (AdminException e) {
            // Releases before 0.8.0 lack the operation.
        }
    }

    /** The server's answer to a four-letter word. */
    public String ask(String word) throws IOException {
        return exchange(word, TIMEOUT_MILLIS);
    }

    /** Sends a text, and returns all that the server answers. That is nothing if it hangs up. */
    String exchange(String text, int timeoutMillis) throws AdminException {
        try (UnixSocket connection = new UnixSocket(socket)) {
            // The socket has no timeouts, so another thread uses it.
            return Survey.await(timeoutMillis, () -> exchange(connection, text));
        } catch (IOException e) {
            throw new AdminException(
                    AdminException.Kind.NO_ANSWER,
                    "the server does not answer at " + socket + ": " + e.getMessage(),
                    e.getCause());
        }
    }

    private static String exchange(UnixSocket connection, String text) throws AdminException {
        try {
            connection.connect(null, 0);
        } catch (IOException e) {
            throw new AdminException(AdminException.Kind.NO_ANSWER, e.getMessage(), e);
        }
        try {
            connection.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            // A server that hangs up with unread bytes resets the connection.
            return "";
        }
    }

    /** Replaces {@link #ADDRESS} in a message of the client library, because nothing is there. */
    public static String withoutAddress(String message) {
        return message.replaceAll(Pattern.quote(ADDRESS.toString()) + "\\b", "the local socket");
    }

    /** The absolute dataDir of the server. */
    public Path dataDir() {
        return dataDir;
    }

    /** Opens sessions at {@link #ADDRESS}. They need neither TLS nor a login. */
    public Connector connector() {
        return new Connector(() -> new UnixSocket(socket), false, Optional.empty());
    }

    @Override
    public String toString() {
        return socket.toString();
    }
}
