package zabra.protocol.txn;

/**
 * The digest that a tree had after a transaction of its history.
 *
 * @param digest of version 2; 0 if it is not known
 */
public record PastDigest(long zxid, long digest) {
    public static final PastDigest UNKNOWN = new PastDigest(-1, 0);
}
