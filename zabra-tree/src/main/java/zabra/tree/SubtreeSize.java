package zabra.tree;

/** The number of znodes and the bytes of data in a subtree, including its top. */
public record SubtreeSize(String path, int znodes, long bytes) {}
