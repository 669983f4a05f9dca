package zabra.peer.connection;

/** Why a connection ends. That decides what happens to the output that it has not sent. */
enum CloseReason {
    /** The last reply is made. The client gets all output first. */
    LAST_REPLY,
    /**
     * The client has broken the protocol, or the server or an operator does not serve it. Its
     * output is dropped, unless the connection is already closing.
     */
    ABORTED,
    /** A limit or an internal error. The output is dropped in any state. */
    FORCED,
    /** The socket is closed. */
    SOCKET_CLOSED
}
