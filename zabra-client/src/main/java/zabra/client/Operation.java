package zabra.client;

import java.util.List;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Acl;
import zabra.protocol.Stat;

/** One part of a {@link ZabraClient#multi}. */
public sealed interface Operation {
    /** The znode, as the client names it. */
    String path();

    /**
     * Creates a znode.
     *
     * @param acl null for the {@link ZabraClient#defaultAcl} of the client that sends the multi
     */
    record Create(String path, byte @Nullable [] data, CreateMode mode, @Nullable List<Acl> acl)
            implements Operation {
        /** With the client's default ACL. */
        public Create(String path, byte @Nullable [] data, CreateMode mode) {
            this(path, data, mode, null);
        }

        /** A persistent znode with the client's default ACL. */
        public Create(String path, byte @Nullable [] data) {
            this(path, data, CreateMode.PERSISTENT);
        }
    }

    /** Deletes a znode without children; -1 stands for any version. */
    record Delete(String path, int version) implements Operation {}

    /** Replaces the data; -1 stands for any version. */
    record SetData(String path, byte @Nullable [] data, int version) implements Operation {}

    /** Changes nothing, and is refused where the znode has another version; -1 for any. */
    record Check(String path, int version) implements Operation {}

    /**
     * What an operation gave.
     *
     * @param path of a created znode; null for other operations
     * @param stat of a created or changed znode; null for other operations
     */
    record Result(@Nullable String path, @Nullable Stat stat) {}
}
