package zabra.consensus.zab;

/**
 * The value of {@code db.autocreate}. It says when a voter without data goes on although no quorum
 * has kept its data.
 */
public enum Autocreate {
    /** At a first start, and when all voters are present. */
    TRUE,
    /** Never. */
    FALSE,
    /** Only when all voters are present, and none has ever had a leader. */
    AGREED
}
