package zabra.network.client;

import com.sun.security.auth.module.UnixSystem;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.unix.PeerCredentials;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import jdk.net.ExtendedSocketOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.peer.ConnectionThrottle;
import zabra.protocol.Id;
import zabra.storage.Processes;
import zabra.tree.acl.Acls;

/**
 * A Unix domain socket at which the system user who runs this process is the super user. The kernel
 * says who has connected, so there is no secret that anybody could copy.
 */
public final class LocalSocket implements AutoCloseable {
    /** A call without a session is one line that begins so. No four-letter word begins with z. */
    public static final String CALL = "zabra ";

    /**
     * This line asks for the server's directory. The answer is the same text and {@link
     * Service#directory}.
     */
    public static final String WHOSE = CALL + "directory?";

    /**
     * What the server offers at its socket.
     *
     * @param directory identifies the data directory
     * @param onClient runs on a lane for each connection that wants a session
     * @param calls answers each call that has no session. It may block
     */
    public record Service(String directory, Runnable onClient, UnaryOperator<String> calls) {}

    private static final Logger LOG = LoggerFactory.getLogger(LocalSocket.class);

    /** Linux allows 107, and macOS 103. */
    private static final int PATH_BYTES_MAX = 103;

    /** They do not count for {@code maxCnxns}, so that a flood cannot keep the operator out. */
    private static final int CONNECTIONS_MAX = 64;

    private final Channel listening;
    private final SocketFile file;

    private LocalSocket(Channel listening, SocketFile file) {
        this.listening = listening;
        this.file = file;
    }

    /** Opens the socket at a file that does not exist yet. */
    public static LocalSocket open(ClientListener listener, Path file, Service service)
            throws IOException {
        if (file.toString().getBytes(StandardCharsets.UTF_8).length > PATH_BYTES_MAX) {
            throw new IOException("the path is longer than " + PATH_BYTES_MAX + " bytes");
        }
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("another file has this name");
        }
        int uid = ownUid();
        ConnectionLimits limits =
                new ConnectionLimits(
                        new ConnectionOptions(
                                0, CONNECTIONS_MAX, 0, 0, ConnectionThrottle.Options.OFF),
                        Integer.MAX_VALUE);
        // Binds a temporary name, because Netty deletes the bound name when the channel closes.
        // The final name may belong to another server by then.
        Path fresh = file.resolveSibling(".z%08x".formatted(ThreadLocalRandom.current().nextInt()));
        Channel listening =
                listener.bindLocal(
                        fresh,
                        List.of(new Guard(file, uid), limits),
                        accepted ->
                                accepted.pipeline().addLast(new LocalGreeting(listener, service)));
        try {
            if (!isOwn(fresh)) {
                throw new IOException("the file system gives it to another user");
            }
            Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString("rw-------"));
            SocketFile made =
                    SocketFile.at(fresh).orElseThrow(() -> new IOException("it has disappeared"));
            Files.move(fresh, file);
            return new LocalSocket(listening, new SocketFile(file, made.key(), made.made()));
        } catch (IOException | RuntimeException e) {
            listening.close().awaitUninterruptibly();
            throw e;
        }
    }

    /** The identities of its clients. The second one names the user in logs and reports. */
    public static List<Id> identities() {
        String user = System.getProperty("user.name", "");
        return List.of(Acls.SUPER, new Id(Acls.LOCAL_SCHEME, user));
    }

    /** Whether the file belongs to the user of this process. It does not follow a link. */
    public static boolean isOwn(Path file) throws IOException {
        return Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(ownUid());
    }

    private static int ownUid() {
        // UnixSystem fails for a user without a name, which is common in containers.
        String users = Processes.status(Processes.SELF, "Uid");
        return users.isEmpty()
                ? (int) new UnixSystem().getUid()
                : Integer.parseUnsignedInt(users.split("\t", -1)[1]);
    }

    /** False after somebody has deleted or replaced the socket's file. */
    public boolean isInPlace() {
        return file.isInPlace();
    }

    /** Removes the file, unless another server has taken its name. Clients stay connected. */
    @Override
    public void close() {
        try {
            file.delete();
        } catch (IOException e) {
            LOG.warn("Cannot delete the socket {}: {}", file.path(), e.toString());
        }
        listening.close().awaitUninterruptibly();
    }

    /** Closes the connections of everybody else, on the accepting thread. */
    private static final class Guard extends ChannelInboundHandlerAdapter {
        private final Path file;
        private final int uid;
        private final RareLine refusals =
                new RareLine(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));

        Guard(Path file, int uid) {
            this.file = file;
            this.uid = uid;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            Channel accepted = (Channel) message;
            try {
                check(accepted);
            } catch (IOException | RuntimeException | LinkageError e) {
                refusals.write(more ->
                        LOG.warn("Refusing a connection at {}: {}{}", file, e.getMessage(), more));
                accepted.unsafe().closeForcibly();
                return;
            }
            context.fireChannelRead(accepted);
        }

        private void check(Channel accepted) throws IOException {
            if (!(accepted instanceof EpollDomainSocketChannel epoll)) {
                UserPrincipal user =
                        accepted.config()
                                .getOption(NioChannelOption.of(ExtendedSocketOptions.SO_PEERCRED))
                                .user();
                if (!isOwn(file) || !user.equals(Files.getOwner(file, LinkOption.NOFOLLOW_LINKS))) {
                    throw new IOException("it comes from the user " + user.getName());
                }
                return;
            }
            PeerCredentials peer = epoll.peerCredentials();
            if (peer.uid() != uid) {
                throw new IOException(
                        "it comes from the user " + Integer.toUnsignedString(peer.uid()));
            }
            // A container that may only read the volume can still connect to a socket in it.
            if (peer.pid() == 0) {
                throw new IOException("it comes from outside this container");
            }
        }
    }
}
