package zabra.tree;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/**
 * The random number that tells the data of one ensemble from that of another. It is the data of a
 * znode that each tree has, so it travels through ZooKeeper, snapshots and backups.
 *
 * <p>A leader writes the id twice, the second time after the first write is committed. So the
 * version 2 proves that the id is committed, also in a tree that has replayed uncommitted
 * transactions. A later write by a client ends the id, and cannot divide the servers.
 *
 * <p>A restore may set the version back to 0, with a proposal. The next leader then writes its own
 * proposal in the same two steps.
 */
public final class EnsembleId {
    public static final String PATH = "/zookeeper/quota";

    /** The id of a tree that has none. */
    public static final long NONE = 0;

    private static final int COMMITTED_VERSION = 2;
    private static final int TEXT_LENGTH = 25;
    private static final Pattern TEXT = Pattern.compile("ensemble ([0-9a-f]{16})");

    /** A write to {@link #PATH}, with the version that the znode must have. */
    public record Write(String text, int version) {}

    private EnsembleId() {}

    /** The caller must be allowed to read the tree. */
    public static long of(DataTree tree) {
        ZnodeView znode = new ZnodeView();
        return tree.find(PATH, znode) && znode.version() == COMMITTED_VERSION
                ? read(data(znode))
                : NONE;
    }

    /** The id that the tree has or proposes. A server must not act on it, but a command may. */
    public static long named(DataTree tree) {
        ZnodeView znode = new ZnodeView();
        return tree.find(PATH, znode) ? named(data(znode), znode.version()) : NONE;
    }

    /** The same from the data and the version of {@link #PATH}. The data may be null. */
    public static long named(Slice data, int version) {
        return version <= COMMITTED_VERSION ? read(data) : NONE;
    }

    /** A random id, which is never {@link #NONE}. */
    public static long draw(LongSupplier random) {
        return random.getAsLong() | 1;
    }

    /** Gives a restored tree a committed id. All servers must get the same one. */
    public static void replace(DataTree tree, long id) {
        set(tree, id, COMMITTED_VERSION);
    }

    /** Takes the id from a restored tree, and proposes this id, or a random id for NONE. */
    public static void propose(DataTree tree, long id) {
        set(tree, id, 0);
    }

    /** Whether the tree has a proposal that is not committed yet. */
    public static boolean isProposed(DataTree tree) {
        ZnodeView znode = new ZnodeView();
        return tree.find(PATH, znode) && znode.version() < COMMITTED_VERSION && isIn(znode);
    }

    private static void set(DataTree tree, long id, int version) {
        ZnodeView znode = new ZnodeView();
        if (tree.find(PATH, znode)) {
            Slice data = Slice.of(text(id).getBytes(StandardCharsets.US_ASCII));
            Txn write = new Txn.SetData(OpCode.SET_DATA, PATH, data, version);
            tree.apply(
                    new LoggedTxn(0, 0, tree.lastZxid(), znode.mtime(), write), TreeListener.NONE);
        }
    }

    private static String text(long id) {
        return "ensemble " + HexFormat.of().toHexDigits(id);
    }

    /** The write that a leader with this committed tree must propose next, if any. */
    public static Optional<Write> nextWrite(DataTree tree, LongSupplier random) {
        ZnodeView znode = new ZnodeView();
        if (!tree.find(PATH, znode) || znode.version() >= COMMITTED_VERSION) {
            return Optional.empty();
        }
        long named = read(data(znode));
        long id = named == NONE && znode.version() == 0 ? draw(random) : named;
        return id == NONE ? Optional.empty() : Optional.of(new Write(text(id), znode.version()));
    }

    /** Whether both ids are known, and differ. */
    public static boolean differ(long one, long other) {
        return one != NONE && other != NONE && one != other;
    }

    /** Whether {@link #PATH} has an id or a proposal. */
    static boolean isIn(ZnodeView znode) {
        return digits(data(znode)).isPresent();
    }

    private static Slice data(ZnodeView znode) {
        return znode.dataLength() < 0
                ? null
                : new Slice(znode.dataArray(), znode.dataOffset(), znode.dataLength());
    }

    private static long read(Slice data) {
        return digits(data).map(HexFormat::fromHexDigitsToLong).orElse(NONE);
    }

    private static Optional<String> digits(Slice data) {
        if (data == null || data.length() != TEXT_LENGTH) {
            return Optional.empty();
        }
        Matcher text = TEXT.matcher(new String(data.toByteArray(), StandardCharsets.US_ASCII));
        return text.matches() ? Optional.of(text.group(1)) : Optional.empty();
    }
}
