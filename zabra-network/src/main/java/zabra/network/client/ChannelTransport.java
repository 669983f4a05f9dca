package zabra.network.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.unix.DomainSocketChannel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import zabra.network.sasl.MechanismExchange;
import zabra.network.sasl.SaslServers;
import zabra.network.timer.ChannelTimer;
import zabra.network.tls.ShownCertificate;
import zabra.peer.port.Delivery;
import zabra.peer.port.SaslExchange;
import zabra.peer.port.Transport;
import zabra.protocol.Id;

/**
 * One channel as a connection's transport. All on the channel's event loop, except for {@link
 * #credentials}.
 */
final class ChannelTransport implements Transport {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int FIRST_BYTES = 1024;
    private static final Duration LINGER = Duration.ofSeconds(10);

    /**
     * For this many bytes, another buffer costs less than copying the last one into a larger one.
     */
    private static final int OWN_BUFFER_BYTES = 4 << 10;

    private final Channel channel;

    /** Null with TLS, or without epoll. */
    private final Socket plainSocket;

    private final Runnable written;
    private final ConnectionLimits.Place place;
    private final String host;
    private final String address;
    private final boolean secure;
    private final List<Id> proved;
    private final Optional<ShownCertificate> certificate;
    private final Supplier<SaslServers> saslServers;
    private final Runnable onOldPassword;
    private volatile MechanismExchange sasl;
    private ByteBuf out;
    private boolean awaitsSocket;

    /**
     * @param written called when the socket has accepted what a flush left pending
     * @param secure whether TLS is between this and the socket
     * @param proved who the client is beside its address
     * @param saslServers gives null where clients cannot log in by SASL
     * @param onOldPassword called when the client has logged in with a user's old password
     */
    ChannelTransport(
            Channel channel,
            Runnable written,
            boolean secure,
            List<Id> proved,
            Optional<ShownCertificate> certificate,
            Supplier<SaslServers> saslServers,
            Runnable onOldPassword) {
        this.channel = channel;
        this.plainSocket =
                !secure && channel instanceof UnixChannel unix && unix.fd() instanceof Socket socket
                        ? socket
                        : null;
        this.written = written;
        this.place = ConnectionLimits.Place.of(channel);
        InetSocketAddress remote = remote(channel);
        this.host = remote.getAddress().getHostAddress();
        this.secure = secure;
        this.proved = proved;
        this.certificate = certificate;
        this.saslServers = saslServers;
        this.onOldPassword = onOldPassword;
        this.address = remote.getAddress() + ":" + remote.getPort();
    }

    /** A client of the {@link LocalSocket} has the port 0, which programs can still parse. */
    static InetSocketAddress remote(Channel channel) {
        return isLocal(channel)
                ? new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0)
                : (InetSocketAddress) channel.remoteAddress();
    }

    private static boolean isLocal(Channel channel) {
        return channel instanceof DomainSocketChannel || channel instanceof NioDomainSocketChannel;
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {
        if (!channel.isActive()) {
            return;
        }
        if (out != null && length >= OWN_BUFFER_BYTES && length > out.writableBytes()) {
            queueBuffer();
        }
        if (out == null) {
            out = channel.alloc().directBuffer(Math.max(FIRST_BYTES, length));
        }
        out.writeBytes(bytes, offset, length);
        if (out.readableBytes() >= CHUNK_BYTES) {
            queueBuffer();
        }
    }

    private void queueBuffer() {
        ByteBuf full = out;
        out = null;
        channel.write(full, channel.voidPromise());
    }

    @Override
    public void flush() {
        if (out != null) {
            ByteBuf rest = out;
            out = null;
            sendDirectly(rest);
            if (!rest.isReadable() && untakenBytes() == 0) {
                rest.release();
                return;
            }
            channel.writeAndFlush(rest, channel.voidPromise());
        } else {
            channel.flush();
        }
        if (!awaitsSocket && untakenBytes() > 0) {
            awaitsSocket = true;
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER)
                    .addListener(_ -> {
                        awaitsSocket = false;
                        written.run();
                    });
        }
    }

    /**
     * Gives the socket as much as it accepts, unless the bytes must be encrypted or follow others.
     * That saves the way through Netty's pipeline and queue.
     */
    private void sendDirectly(ByteBuf bytes) {
        if (plainSocket == null
                || !bytes.hasMemoryAddress()
                || untakenBytes() > 0
                || !channel.isActive()) {
            return;
        }
        try {
            bytes.skipBytes(
                    plainSocket.sendAddress(
                            bytes.memoryAddress(), bytes.readerIndex(), bytes.writerIndex()));
        } catch (IOException e) {
            // The pipeline tries again, reports the error and closes the channel.
        }
    }

    @Override
    public long millisSinceSent() {
        return channel instanceof EpollSocketChannel socket && socket.isActive()
                ? socket.tcpInfo().lastDataSent()
                : Long.MAX_VALUE;
    }

    @Override
    public Optional<Delivery> delivery() {
        return channel instanceof EpollSocketChannel socket && socket.isActive()
                ? TcpInfo.deliveryOf(socket)
                : Optional.empty();
    }

    @Override
    public long pendingBytes() {
        return (out == null ? 0 : out.readableBytes()) + untakenBytes();
    }

    private long untakenBytes() {
        ChannelOutboundBuffer queued = channel.unsafe().outboundBuffer();
        return queued == null ? 0 : queued.totalPendingWriteBytes();
    }

    @Override
    public void closeAfterFlush() {
        ByteBuf rest = out == null ? Unpooled.EMPTY_BUFFER : out;
        out = null;
        channel.config().setAutoRead(false);
        closeAfter(rest);
        // A client that does not read its last words must not hold the socket for ever.
        ChannelTimer.schedule(channel, LINGER, channel::close);
    }

    /** Writes the last bytes, however long the client takes to read them, and closes. */
    void closeAfter(ByteBuf lastBytes) {
        place.beforeLastBytes();
        channel.writeAndFlush(lastBytes).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void abort() {
        release();
        // TLS still tells the client that the connection ends.
        place.beforeLastBytes();
        channel.close();
    }

    /** The connection is at its end: lets go of what was not written. */
    void release() {

        if (out != null) {
            out.release();
            out = null;
        }
    }

    @Override
    public void setReading(boolean reading) {
        channel.config().setAutoRead(reading);
    }

    @Override
    public SaslExchange sasl() {
        if (sasl == null && saslServers.get() != null) {
            sasl = new MechanismExchange(saslServers, address, onOldPassword);
        }
        return sasl;
    }

    /** Empty at the local socket. */
    Optional<Credentials> credentials() {
        MechanismExchange logins = sasl;
        return channel.localAddress() instanceof InetSocketAddress own
                ? Optional.of(
                        new Credentials(
                                own.getPort(),
                                certificate,
                                logins == null ? List.of() : logins.proofs()))
                : Optional.empty();
    }

    @Override
    public String remoteHost() {
        return host;
    }

    @Override
    public boolean isSecure() {
        return secure;
    }

    @Override
    public List<Id> identities() {
        if (isLocal(channel)) {
            return proved;
        }
        List<Id> all = new ArrayList<>(Transport.super.identities());
        all.addAll(proved);
        return List.copyOf(all);
    }

    @Override
    public String remoteAddress() {
        return address;
    }

    @Override
    public boolean areConnectionsScarce() {
        return place != null && place.isScarce();
    }
}
