package zabra.peer.connection;

/** The life cycle of a client's connection. */
enum ConnectionState {
    /** Waits for the ConnectRequest. */
    NEW,
    /** The replica opens the session. */
    OPENING,
    /** A returning client has its ConnectResponse, and must log in before it is served. */
    LOGIN,
    /** Serves the requests of its session. */
    OPEN,
    /** Reads nothing more, and sends the rest of its output. */
    CLOSING,
    /** The socket is closed, or has been told to close. */
    CLOSED;

    /** The table of transitions. */
    boolean leadsTo(ConnectionState next) {
        return switch (next) {
            case NEW -> false;
            case OPENING -> this == NEW || this == LOGIN;
            case LOGIN, OPEN -> this == OPENING;
            case CLOSING -> isOpen();
            case CLOSED -> true;
        };
    }

    boolean isOpen() {
        return this != CLOSING && this != CLOSED;
    }
}
