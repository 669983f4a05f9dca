package zabra.tools.history;

import zabra.tree.TreeOptions;

/**
 * The whole tree directly after a transaction.
 *
 * @param source the files that it came from
 * @param verified whether it has the digest that the server recorded
 */
public record PastTree<T>(T tree, Point point, String source, boolean verified) {
    /** The files do not say whether the server allows TTL znodes, so tools always expect them. */
    public static final TreeOptions OPTIONS = new TreeOptions(true, false, true);

    @Override
    public String toString() {
        return "the tree after transaction "
                + point
                + " of "
                + source
                + (verified ? "" : ", not confirmed by a digest");
    }
}
