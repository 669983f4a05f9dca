package zabra.tools.subtree;

/**
 * What undo and import may do beside creating missing znodes.
 *
 * @param overwrite replace data and ACLs that differ
 * @param delete delete znodes that the source does not have
 * @param sequences raise the sequence numbers of parents to the stored ones
 * @param sequencesMax a parent that lacks more numbers only rises above its restored children. An
 *     import refuses to raise more numbers in all
 */
public record MergeRules(boolean overwrite, boolean delete, boolean sequences, long sequencesMax) {
    /** Each number costs a create and a delete, and about 100 bytes of log. */
    public static final long SEQUENCES_MAX = 1_000_000;

    public MergeRules(boolean overwrite, boolean delete, boolean sequences) {
        this(overwrite, delete, sequences, SEQUENCES_MAX);
    }
}
