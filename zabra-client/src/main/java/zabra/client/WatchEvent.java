package zabra.client;

import org.jspecify.annotations.Nullable;

/**
 * A change of a znode.
 *
 * @param path of the znode that changed
 * @param zxid of the transaction that changed it; -1 for a change that was missed while there was
 *     no connection
 */
public record WatchEvent(Type type, String path, long zxid) {

    /** What changed. */
    public enum Type {
        CREATED(1),
        DELETED(2),
        DATA_CHANGED(3),
        CHILDREN_CHANGED(4);

        private final int code;

        Type(int code) {
            this.code = code;
        }

        /** The number on the wire. */
        int code() {
            return code;
        }

        /** Null where there is none with this number. */
        static @Nullable Type of(int code) {
            for (Type type : values()) {
                if (type.code == code) {
                    return type;
                }
            }
            return null;
        }
    }
}
