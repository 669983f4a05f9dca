package zabra.peer.limits;

/** What takes memory. The names are the keys of a metric. */
public enum MemoryKind {
    /** Znodes with their tables, ACLs and indexes, and the space of deleted ones. */
    TREE,
    SESSIONS,
    WATCHES,
    CONNECTIONS,
    IDENTITIES,
    /**
     * The shares of connections in the limits of tenants. They are not among the stored kinds,
     * because they must cost no client its connection or its create.
     */
    LIMITS,
    /** Bytes from clients that were read ahead, and wait until their connection continues. */
    INPUT,
    /** Requests of this server's clients, from their first byte until they are answered. */
    REQUESTS,
    /** Requests of learners that wait at the leader. */
    FORWARDED,
    /** Replies that wait for a socket, and room for replies that are still to come. */
    REPLIES,
    /** Watch events that wait for a socket. */
    EVENTS,
    /** Transactions that are not written or not applied yet. */
    LOG,
    /** Older transactions that are kept for learners. */
    WINDOW,
    /** Old versions of znodes that a snapshot in progress still needs. */
    SNAPSHOT,
    /** Direct memory: output that a client's socket has not accepted yet. */
    UNREAD,
    /** Direct memory: messages that wait for other servers. */
    LINKS;

    /** Whether it stays until clients delete it or go away. The other kinds pass by themselves. */
    boolean isStored() {
        return compareTo(IDENTITIES) <= 0;
    }

    boolean isInHeap() {
        return this != UNREAD && this != LINKS;
    }
}
