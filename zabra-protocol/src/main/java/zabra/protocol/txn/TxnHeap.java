package zabra.protocol.txn;

import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.HeapBytes;

/** Estimates the heap that a decoded transaction takes. It can be many times its encoded length. */
public final class TxnHeap {
    private static final int PART_BYTES = 112;

    private TxnHeap() {}

    /** Its objects, and the encoded bytes that its data keeps in the heap. */
    public static long bytes(Txn txn) {
        return PART_BYTES
                + switch (txn) {
                    case Txn.SetData t -> bytes(t, Acl.OPEN);
                    case Txn.Create t -> bytes(t, t.acl());
                    case Txn.CreateContainer t -> bytes(t, t.acl());
                    case Txn.CreateTtl t -> bytes(t, t.acl());
                    case Txn.SetAcl t -> bytes(t.path()) + HeapBytes.ofAcl(t.acl());
                    case Txn.Delete t -> bytes(t.path());
                    case Txn.Check t -> bytes(t.path());
                    case Txn.CloseSession t ->
                            t.paths() == null
                                    ? 0
                                    : t.paths().stream()
                                            .mapToLong(path -> PART_BYTES + bytes(path))
                                            .sum();
                    case Txn.Multi t -> t.parts().stream().mapToLong(TxnHeap::bytes).sum();
                    case Txn.CreateSession _, Txn.Failed _ -> 0;
                };
    }

    private static long bytes(Txn.WithData txn, List<Acl> acl) {
        return bytes(txn.path())
                + (txn.data() == null ? 0 : txn.data().length())
                + HeapBytes.ofAcl(acl);
    }

    /** Encoded, and as a string of two bytes a character. */
    private static long bytes(String path) {
        return path == null ? 0 : 3L * path.length();
    }
}
