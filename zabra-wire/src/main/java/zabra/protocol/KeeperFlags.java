package zabra.protocol;

/**
 * How a client finds ClickHouse Keeper's requests: it reads a znode whose first byte has these
 * bits.
 */
public final class KeeperFlags {
    public static final String PATH = "/keeper/feature_flags";

    public static final int FILTERED_LIST = 0x80;

    /** The replies of multiRead have Keeper's form. */
    public static final int MULTI_READ = 0x40;

    public static final int CHECK_NOT_EXISTS = 0x20;
    public static final int CREATE_IF_NOT_EXISTS = 0x10;
    public static final int REMOVE_RECURSIVE = 0x08;

    private KeeperFlags() {}
}
