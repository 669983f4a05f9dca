package zabra.server.data.history;

import java.util.List;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Acl;
import zabra.protocol.Slice;
import zabra.protocol.txn.Txn;

/**
 * Follows the data and the ACL of one znode through the log. The log has only new values, so each
 * is unknown until a change or a snapshot gives it. One thread.
 */
public final class KnownValue {
    private @Nullable Slice data;
    private boolean knowsData;
    private @Nullable List<Acl> acl;

    /** Takes the next change of this znode. */
    public void apply(Change change) {
        if (change.part() instanceof Txn.WithData write) {
            data = copy(write.data());
            knowsData = true;
        }
        acl =
                switch (change.part()) {
                    case Txn.Create t -> t.acl();
                    case Txn.CreateContainer t -> t.acl();
                    case Txn.CreateTtl t -> t.acl();
                    case Txn.SetAcl t -> t.acl();
                    case Txn.Delete _,
                            Txn.SetData _,
                            Txn.Check _,
                            Txn.CreateSession _,
                            Txn.CloseSession _,
                            Txn.Failed _,
                            Txn.Multi _ ->
                            acl;
                };
    }

    /** Takes the value of an earlier tree. What a change has written since then stays. */
    public void complete(@Nullable Slice earlierData, List<Acl> earlierAcl) {
        data = knowsData ? data : copy(earlierData);
        knowsData = true;
        acl = acl == null ? earlierAcl : acl;
    }

    public boolean knowsData() {
        return knowsData;
    }

    /** Null for null data, and while the data is unknown. */
    public @Nullable Slice data() {
        return data;
    }

    /** Null while the ACL is unknown. */
    public @Nullable List<Acl> acl() {
        return acl;
    }

    /** The reader of a file may use its buffer again. */
    private static @Nullable Slice copy(@Nullable Slice bytes) {
        return bytes == null ? null : Slice.of(bytes.toByteArray());
    }
}
