package zabra.peer.port;

import java.util.List;
import java.util.Optional;
import zabra.protocol.Id;
import zabra.tree.acl.IpAuthProvider;

/** The socket of a client. Only the connection's lane thread calls it. */
public interface Transport {
    /** Queues bytes for the client; they are copied before this returns. */
    void send(byte[] bytes, int offset, int length);

    /**
     * Starts to write the queued bytes. If some stay pending, {@code ClientConnection#onWritable}
     * follows when they are written.
     */
    void flush();

    /** Queued bytes that the operating system has not accepted yet. */
    long pendingBytes();

    /**
     * The time since the operating system last sent data to the client, or a very long one if that
     * is not known. Its buffer can hide a slow reader's progress for many seconds.
     */
    default long millisSinceSent() {
        return Long.MAX_VALUE;
    }

    /** What has become of the bytes that the operating system has accepted; empty if unknown. */
    default Optional<Delivery> delivery() {
        return Optional.empty();
    }

    /** Closes the connection when everything is sent. */
    void closeAfterFlush();

    /** Closes at once. */
    void abort();

    /** Whether to read. Without reading, {@code ClientConnection#onBytes} is not called. */
    void setReading(boolean reading);

    /** This client's SASL exchange; null if SASL is not configured. */
    default SaslExchange sasl() {
        return null;
    }

    /** The client's address without port, as identities show it. */
    String remoteHost();

    /** Whether the connection is encrypted. */
    default boolean isSecure() {
        return false;
    }

    /**
     * The identities that the client has without logging in: its address, and for example its
     * certificate.
     */
    default List<Id> identities() {
        return List.of(new Id(IpAuthProvider.SCHEME, remoteHost()));
    }

    /** The client's address and port, as operators see it: {@code 127.0.0.1:38908}. */
    String remoteAddress();

    /** Whether the client is a part of this server, such as its console. */
    default boolean isInProcess() {
        return false;
    }

    /** Whether more than half of the connections that its host or the server may have are open. */
    default boolean areConnectionsScarce() {
        return false;
    }
}
