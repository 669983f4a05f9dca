package zabra.peer.port;

/**
 * How much of a socket's output has reached the client's machine.
 *
 * @param confirmedBytes grows by each byte that reaches the client's machine
 * @param roundTripMillis the shortest round trip to that machine; 0 if it is unknown
 */
public record Delivery(long confirmedBytes, State state, int roundTripMillis) {
    /** What the operating system does with the bytes that it has accepted. */
    public enum State {
        /** The client's machine has confirmed all bytes. */
        DONE,
        UNDER_WAY,
        /** The client has no room for more bytes, because it does not read fast enough. */
        REFUSED
    }
}
