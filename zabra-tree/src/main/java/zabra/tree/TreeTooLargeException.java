package zabra.tree;

/** A state that is being loaded takes more memory than it may. */
public final class TreeTooLargeException extends RuntimeException {
    public TreeTooLargeException(long heapBytesMax) {
        super("the tree takes more than " + heapBytesMax + " bytes");
    }
}
