package zabra.protocol.quorum;

/** How much a voter is wanted as the leader, from least to most. Elections ignore it. */
public enum LeaderPreference {
    LAST_RESORT('0'),
    NORMAL('1'),
    PREFERRED('2');

    /** The mark in {@link LearnerInfo} is {@code ZABRALD} and a digit. */
    private static final long MARK = 0x5a41_4252_414c_4400L;

    private final char digit;

    LeaderPreference(char digit) {
        this.digit = digit;
    }

    long mark() {
        return MARK | digit;
    }
}
