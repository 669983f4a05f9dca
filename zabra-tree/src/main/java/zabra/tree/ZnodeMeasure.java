package zabra.tree;

/** An amount by which the tree ranks its znodes. */
public enum ZnodeMeasure {
    /** The length of the data. */
    DATA_BYTES,
    /** The encoded names of the children, each with the four bytes of its length. */
    CHILD_LIST_BYTES,
    /** The number that the next sequential child gets. */
    SEQUENCE_COUNTER
}
