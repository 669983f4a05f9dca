package zabra.tools.connect;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import zabra.client.ConnectString;
import zabra.client.FourLetterWord;
import zabra.network.client.LocalSocket;
import zabra.server.config.DataDirs;
import zabra.server.ports.LocalAccess;
import zabra.storage.DirectoryLock;
import zabra.tools.data.DataLocation;

/** A server on this machine that takes this process for the super user. */
public final class LocalTarget {
    /** The client library needs an address. The sockets of {@link #connector} ignore it. */
    public static final ConnectString ADDRESS =
            ConnectString.of(InetSocketAddress.createUnresolved("127.0.0.1", 1));

    private static final int TIMEOUT_SECONDS = 10;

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
    public static LocalTarget of(DataLocation location) throws IOException, InterruptedException {
        Set<Path> candidates = location.possibleDataDirs();
        for (Path candidate : candidates) {
            Optional<LocalTarget> found = using(new DataDirs(candidate, candidate, false));
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw new IOException(
                "no Zabra server on this machine is using "
                        + candidates.stream()
                                .map(Path::toString)
                                .collect(Collectors.joining(" or "))
                        + ". Start that server, or run this command on its machine");
    }

    /** Empty if no server uses these directories. */
    private static Optional<LocalTarget> using(DataDirs dirs)
            throws IOException, InterruptedException {
        Path lock = dirs.snapshotFiles().resolve(DirectoryLock.NAME);
        if (!Files.exists(lock)) {
            return Optional.empty();
        }
        Optional<LocalTarget> found = find(LocalAccess.TEMPORARY, dirs);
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
                find(Path.of("/proc/" + process.getAsLong() + "/root/tmp"), dirs)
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

    private static Optional<LocalTarget> find(Path temporary, DataDirs dirs)
            throws IOException, InterruptedException {
        for (Path socket : LocalAccess.places(temporary, dirs.data())) {
            if (isListening(socket)) {
                return Optional.of(new LocalTarget(socket, dirs.data()));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns false without a socket of this user, and for that of a killed server. Fails if the
     * server refuses this process. Otherwise a server answers the word, even if that is not
     * allowed.
     */
    private static boolean isListening(Path socket) throws IOException, InterruptedException {
        try {
            if (!ask(socket, "ruok").isEmpty()) {
                return true;
            }
        } catch (ExecutionException e) {
            if (e.getCause().getCause() instanceof ConnectException) {
                return false;
            }
        }
        throw new IOException(
                "the server refuses the connection at "
                        + socket
                        + ", and its log says why. Run this as its user, in its container");
    }

    /** The server's answer to a four-letter word. */
    public String ask(String word) throws IOException, InterruptedException {
        try {
            return ask(socket, word);
        } catch (ExecutionException e) {
            throw new IOException(socket + ": " + e.getCause().getMessage(), e);
        }
    }

    /** The socket has no timeouts, so another thread reads it. */
    private static String ask(Path socket, String word)
            throws IOException, InterruptedException, ExecutionException {
        try (UnixSocket probe = new UnixSocket(socket)) {
            FutureTask<String> answer =
                    new FutureTask<>(() ->
                            FourLetterWord.ask(ADDRESS.servers().getFirst(), word, 0, () -> probe));
            Thread.ofVirtual().name("zabra-ask").start(answer);
            return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IOException("the server does not answer at " + socket, e);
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
