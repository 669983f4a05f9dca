package zabra.recovery;

/**
 * What is known of the stopped server that a command changes.
 *
 * @param hasWayBack whether the saved copy that its last restore names still exists
 * @param nextCopy the name that its next saved copy gets
 */
public record Facts(StoredData data, boolean hasWayBack, String nextCopy) {}
