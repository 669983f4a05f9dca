package zabra.peer.network;

import java.util.Optional;

/**
 * A connection to another server; in production a socket. {@code toString} returns the remote
 * address and port. Loop only, except for {@link #whyClosed}.
 */
public interface Wire {
    /** The address of the other machine; empty if it is not known. */
    String remoteHost();

    /** Why the other server has closed the connection; empty if that is not known. Any thread. */
    default Optional<String> whyClosed() {
        return Optional.empty();
    }

    /** Whether this server has closed the connection, because its login got no answer in time. */
    default boolean hasTimedOut() {
        return false;
    }

    /** Passes all input to {@code receiver} from now on. At most once; nothing is read before. */
    void receive(Receiver receiver);

    /** Whether to read. Without reading, the buffers fill up, and then the sender waits. */
    void reading(boolean wanted);

    /**
     * Sends the first {@code length} bytes of the array, which may be reused when this returns.
     *
     * @param sent runs once when the network has accepted the bytes, maybe before this call
     *     returns; never if the connection breaks first
     */
    void send(byte[] bytes, int length, Runnable sent);

    /** Whether pieces may be written now. False if too many bytes wait. */
    boolean isWritable();

    /** Writes messages, which the next {@link #flush} sends, and releases the piece. */
    void write(Piece piece);

    void flush();

    /** Written bytes that the network has not accepted yet. */
    long pendingBytes();

    /** Whether the connection is open, as far as this side knows. */
    boolean isOpen();

    /** Closes the connection. What was not sent yet is lost. */
    void close();

    /**
     * Closes the connection if the other machine does not answer for this time, if the platform
     * supports it. Otherwise TCP needs many minutes.
     */
    void breakWhenSilent(int millis);
}
