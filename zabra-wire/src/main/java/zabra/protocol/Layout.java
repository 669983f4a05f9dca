package zabra.protocol;

/** Where the record of a request has its paths. */
public enum Layout {
    NO_PATH,
    /** A prefix of paths. */
    PREFIX,
    /** A zxid, and lists of paths: see {@link SetWatches}. */
    PATH_LISTS,
    /** Parts, each with a {@link MultiHeader} and the record of its operation. */
    PARTS,
    PATH,
    /** The path, and the watch flag. */
    PATH_WATCH,
    /** The path, the watch flag, and one byte for Keeper's filter. */
    PATH_WATCH_FILTER,
    /** The path, and a version, a mode or a limit. */
    PATH_INT,
    PATH_DATA_VERSION,
    PATH_ACL_VERSION,
    /** The path, the data, the ACL and the flags. */
    CREATE,
    /** The same, and the TTL. */
    CREATE_TTL;

    public boolean beginsWithPath() {
        return switch (this) {
            case NO_PATH, PREFIX, PATH_LISTS, PARTS -> false;
            case PATH,
                    PATH_WATCH,
                    PATH_WATCH_FILTER,
                    PATH_INT,
                    PATH_DATA_VERSION,
                    PATH_ACL_VERSION,
                    CREATE,
                    CREATE_TTL ->
                    true;
        };
    }

    /** Moves a reader from behind the first path to the end of the record. */
    public void skipRest(JuteReader in) {
        int fixedBytes =
                switch (this) {
                    case NO_PATH, PREFIX, PATH_LISTS, PARTS ->
                            throw new IllegalStateException(name());
                    case PATH -> 0;
                    case PATH_WATCH -> 1;
                    case PATH_WATCH_FILTER -> 2;
                    case PATH_INT -> Integer.BYTES;
                    case PATH_DATA_VERSION -> Math.max(0, in.readLength()) + Integer.BYTES;
                    case PATH_ACL_VERSION -> {
                        Acl.readList(in);
                        yield Integer.BYTES;
                    }
                    case CREATE, CREATE_TTL -> {
                        readCreateFlags(in);
                        yield this == CREATE ? 0 : Long.BYTES;
                    }
                };
        in.skip(fixedBytes);
    }

    /** The reader stands behind the path of a create. */
    public static int readCreateFlags(JuteReader in) {
        in.skip(Math.max(0, in.readLength()));
        Acl.readList(in);
        return in.readInt();
    }
}
