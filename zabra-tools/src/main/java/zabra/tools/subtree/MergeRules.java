package zabra.tools.subtree;

/**
 * What undo and import may do beside creating missing znodes.
 *
 * @param overwrite replace data and ACLs that differ
 * @param delete delete znodes that the source does not have
 * @param sequences raise the sequence numbers of parents above their restored children
 */
public record MergeRules(boolean overwrite, boolean delete, boolean sequences) {}
