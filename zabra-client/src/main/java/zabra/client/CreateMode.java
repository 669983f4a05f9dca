package zabra.client;

import java.time.Duration;

/**
 * What kind of znode is created.
 *
 * @param flags as on the wire
 * @param ttlMillis 0 but for the kinds with a TTL
 */
public record CreateMode(int flags, long ttlMillis) {
    private static final int CONTAINER_FLAGS = 4;
    private static final int TTL_FLAGS = 5;
    private static final int SEQUENTIAL_TTL_FLAGS = 6;

    /** Stays until it is deleted. */
    public static final CreateMode PERSISTENT = new CreateMode(0, 0);

    /** Goes with the session. */
    public static final CreateMode EPHEMERAL = new CreateMode(1, 0);

    /** Gets a number behind its name. */
    public static final CreateMode PERSISTENT_SEQUENTIAL = new CreateMode(2, 0);

    /** Gets a number behind its name, and goes with the session. */
    public static final CreateMode EPHEMERAL_SEQUENTIAL = new CreateMode(3, 0);

    /** Goes some time after its last child. */
    public static final CreateMode CONTAINER = new CreateMode(CONTAINER_FLAGS, 0);

    /** Goes when it has no children and did not change for {@code ttl}. */
    public static CreateMode withTtl(Duration ttl) {
        return new CreateMode(TTL_FLAGS, ttl.toMillis());
    }

    /** The same with a number behind its name. */
    public static CreateMode sequentialWithTtl(Duration ttl) {
        return new CreateMode(SEQUENTIAL_TTL_FLAGS, ttl.toMillis());
    }

    boolean hasTtl() {
        return flags == TTL_FLAGS || flags == SEQUENTIAL_TTL_FLAGS;
    }

    boolean isContainer() {
        return flags == CONTAINER_FLAGS;
    }

    boolean isSequential() {
        return flags == PERSISTENT_SEQUENTIAL.flags
                || flags == EPHEMERAL_SEQUENTIAL.flags
                || flags == SEQUENTIAL_TTL_FLAGS;
    }
}
