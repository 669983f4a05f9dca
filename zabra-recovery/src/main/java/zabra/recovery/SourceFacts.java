package zabra.recovery;

/**
 * What is known of the tree that a command restores.
 *
 * @param zxid its last transaction
 * @param digest its digest
 * @param newestEpoch the newest epoch that the source shows, also after that transaction
 */
public record SourceFacts(long zxid, long digest, long newestEpoch) {}
