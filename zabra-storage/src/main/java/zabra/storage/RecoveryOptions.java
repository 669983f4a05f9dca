package zabra.storage;

/**
 * What recovery may assume.
 *
 * @param trustEmpty logs without any snapshot are replayed from the empty tree ({@code
 *     snapshot.trust.empty})
 * @param autocreate an empty directory is a new, empty database ({@code db.autocreate})
 * @param needsBothDirectories recovery fails if the log or the snapshots have been lost. That holds
 *     for each member of an ensemble, and for a single server with {@code db.autocreate=agreed}
 */
public record RecoveryOptions(
        boolean trustEmpty, boolean autocreate, boolean needsBothDirectories) {
    public static final RecoveryOptions DEFAULT = new RecoveryOptions(false, true, false);

    /** The same, but an empty directory is no new database. */
    public RecoveryOptions withoutAutocreate() {
        return new RecoveryOptions(trustEmpty, false, needsBothDirectories);
    }
}
