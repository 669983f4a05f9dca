package zabra.tools.connect;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.operations.Operations;
import zabra.admin.reports.NextFlags;
import zabra.client.ConnectString;
import zabra.network.client.LocalSocket;
import zabra.server.config.DataDirs;
import zabra.server.serving.ports.LocalAccess;
import zabra.storage.DirectoryLock;
import zabra.storage.Processes;
import zabra.tools.data.DataLocation;

/** A server on this machine that takes this process for the super user. */
public final class LocalTarget {
    /** The client library needs an address. The sockets of {@link #connector} ignore it. */
    public static final ConnectString ADDRESS =
            ConnectString.of(InetSocketAddress.createUnresolved("127.0.0.1", 1));

    private static final int TIMEOUT_MILLIS = 10_000;

    private final ProvenSocket socket;
    private final Path dataDir;

    private LocalTarget(ProvenSocket socket, Path dataDir) {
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
            return Optional.of(forLook(location));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** As {@link #of}, but it waits only briefly for a frozen server. */
    public static LocalTarget forLook(DataLocation location) throws IOException {
        return of(location, Call.LOOK_MILLIS);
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
        List<IOException> problems = new ArrayList<>();
        Optional<LocalTarget> found = find(LocalAccess.TEMPORARY, dirs, timeoutMillis, problems);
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
        // Tries the service's private /tmp, unless a server has already failed to answer.
        Path own = Processes.directory(process.getAsLong()).resolve("root/tmp");
        if (problems.stream().noneMatch(AdminException.class::isInstance)) {
            found = find(own, dirs, timeoutMillis, problems);
        }
        if (found.isPresent()) {
            return found;
        }
        throw problems.isEmpty()
                ? new IOException(
                        "the server of "
                                + dirs.data()
                                + " offers no local access here. It may still be starting, have"
                                + " local.access=false, or run as another user"
                                + " or in another container. If its socket was just deleted, try"
                                + " again. Otherwise see its log, or use --server with a login")
                : problems.getFirst();
    }

    /**
     * @param problems gets the reason why a socket cannot be used. The next socket may still be the
     *     right one
     */
    private static Optional<LocalTarget> find(
            Path temporary, DataDirs dirs, int timeoutMillis, List<IOException> problems)
            throws IOException {
        // Begins in dataDir, because the socket in /tmp may be that of a frozen neighbour.
        for (Path place : LocalAccess.places(temporary, dirs.data()).reversed()) {
            ProvenSocket socket = new ProvenSocket(place, dirs, timeoutMillis);
            try {
                var _ = socket.file();
                return Optional.of(new LocalTarget(socket, dirs.data()));
            } catch (IOException e) {
                if (!(e instanceof ConnectException || e.getCause() instanceof ConnectException)) {
                    problems.add(
                            e instanceof AdminException silence ? unanswered(socket, silence) : e);
                }
            }
        }
        return Optional.empty();
    }

    private static AdminException unanswered(ProvenSocket socket, AdminException failure) {
        return new AdminException(
                AdminException.Kind.NO_ANSWER,
                "the server does not answer at " + socket + ": " + failure.getMessage(),
                failure.getCause());
    }

    /** Tells the server the flags of its next start. Ignores a failure. */
    public void noteFlags(NextFlags flags) {
        try (LocalRoute route = new LocalRoute(this, Call.LOOK_MILLIS)) {
            var _ = route.call(Operations.NOTE_FLAGS.with(flags));
        } catch (AdminException e) {
            // The server then reports restart-unknown, which says what to do.
        }
    }

    /** The server's answer to a four-letter word. */
    public String ask(String word) throws IOException {
        return exchange(word, TIMEOUT_MILLIS);
    }

    /** Sends a text, and returns all that the server answers. That is nothing if it hangs up. */
    String exchange(String text, int timeoutMillis) throws AdminException {
        try {
            return UnixSocket.exchange(socket::file, text, timeoutMillis);
        } catch (AdminException e) {
            throw unanswered(socket, e);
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
        return new Connector(() -> new UnixSocket(socket::file), false, Optional.empty());
    }

    @Override
    public String toString() {
        return socket.toString();
    }
}
