package zabra.peer.limits;

/**
 * A limit at which a server refuses a request or closes a connection. The names are the keys of a
 * metric.
 */
public enum Limit {
    /** A read is refused, because its reply cannot fit. */
    REPLY_SIZE,
    /** A connection is closed, because its request is too long for the free memory. */
    REQUEST_SIZE,
    /** A multiRead is refused, because it exceeds a configured limit. */
    MULTI_READ,
    /** A request that sets a watch is refused. */
    WATCHES,
    /** A connection is closed, because there is no room for the watches that it has or brings. */
    WATCHER,
    /** An authentication is refused. */
    IDENTITIES,
    /** A new connection is closed. */
    CONNECTIONS,
    /** A new session is refused. */
    SESSIONS,
    /** A request of a learner is refused. */
    FORWARDED,
    /**
     * A connection is closed, because its client reads nothing while others wait for the memory.
     */
    STALLED_READER,
    /**
     * A connection is closed, because its client stopped in the middle of a request while others
     * wait.
     */
    STALLED_SENDER,
    /** A connection is closed, because its client is too far behind with its watch events. */
    EVENTS,
    /**
     * A connection is closed, because access rules on trial have refused too many of its events.
     */
    HELD_EVENTS
}
