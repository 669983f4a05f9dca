package zabra.tree.session;

import zabra.protocol.EphemeralOwner;

/**
 * Gives new session ids: the server's id in the high byte, 40 bits of the time it started, then a
 * count. Servers with different ids never give the same id; one server does not after a restart,
 * unless it gives more than 65,536 ids per millisecond of its life. Not thread-safe.
 */
public final class SessionIds {
    private static final long BELOW_SERVER = -1L >>> 8;

    private final long server;
    private long count;

    /**
     * @param serverId 0 … 255; 1 for a standalone server
     * @param startMillis a time that grows from each start to the next; any 40 bits of it
     */
    public SessionIds(int serverId, long startMillis) {
        if (serverId < 0 || serverId > 255) {
            throw new IllegalArgumentException("server id " + serverId);
        }
        server = (long) serverId << 56;
        count = startMillis << 16;
    }

    /** A fresh id: never 0, which means no session, nor the mark of container znodes. */
    public long next() {
        long id;
        do {
            // The 40 bits of the time end in 2039. A carry would make an id of another server.
            id = server | (count++ & BELOW_SERVER);
        } while (id == 0 || id == EphemeralOwner.CONTAINER);
        return id;
    }
}
