package zabra.tree;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.protocol.Slice;

/**
 * The random number that tells the data of one ensemble from that of another. It is the data of a
 * znode that each tree has, so it travels through ZooKeeper, snapshots and backups.
 *
 * <p>A leader writes the id twice, the second time after the first write is committed. So the
 * version 2 proves that the id is committed, also in a tree that has replayed uncommitted
 * transactions. A later write by a client ends the id, and cannot divide the servers.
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
        return tree.find(PATH, znode) ? of(data(znode), znode.version()) : NONE;
    }

    /** From the data and the version of {@link #PATH}. The data may be null. */
    public static long of(Slice data, int version) {
        return version == COMMITTED_VERSION ? read(data) : NONE;
    }

    /** The write that a leader with this committed tree must propose next, if any. */
    public static Optional<Write> nextWrite(DataTree tree, LongSupplier random) {
        ZnodeView znode = new ZnodeView();
        if (!tree.find(PATH, znode) || znode.version() >= COMMITTED_VERSION) {
            return Optional.empty();
        }
        long id = znode.version() == 0 ? random.getAsLong() | 1 : read(data(znode));
        return id == NONE
                ? Optional.empty()
                : Optional.of(
                        new Write("ensemble " + HexFormat.of().toHexDigits(id), znode.version()));
    }

    /** Whether both ids are known, and differ. */
    public static boolean differ(long one, long other) {
        return one != NONE && other != NONE && one != other;
    }

    /** Whether {@link #PATH} has an id, committed or not. */
    static boolean isIn(ZnodeView znode) {
        return read(data(znode)) != NONE;
    }

    private static Slice data(ZnodeView znode) {
        return znode.dataLength() < 0
                ? null
                : new Slice(znode.dataArray(), znode.dataOffset(), znode.dataLength());
    }

    private static long read(Slice data) {
        if (data == null || data.length() != TEXT_LENGTH) {
            return NONE;
        }
        Matcher text = TEXT.matcher(new String(data.toByteArray(), StandardCharsets.US_ASCII));
        return text.matches() ? Long.parseUnsignedLong(text.group(1), 16) : NONE;
    }
}
