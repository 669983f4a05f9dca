package zabra.tools.connect;

/** Why a command looks for the members. */
public enum Purpose {
    /** A frozen server must not keep the status waiting. */
    STATUS(2_000, 3_000),

    /** After a late answer. A server counts as down only if it stays silent for so long, too. */
    STATUS_AGAIN(4_000, 3_000),

    /** To run operations on the members. */
    OPERATIONS(3_000, 12_000),

    /** To list or change the members. It also asks for {@code mntr}. */
    MEMBERS(5_000, 12_000),

    /** It asks only the given servers, and also for their clocks and for {@code mntr}. */
    CHECK(5_000, 3_000);

    /** The timeout of a four-letter word. */
    final int wordMillis;

    /** The additional time for opening a session. */
    final int connectMillis;

    Purpose(int wordMillis, int connectMillis) {
        this.wordMillis = wordMillis;
        this.connectMillis = connectMillis;
    }

    boolean isStatus() {
        return this == STATUS || this == STATUS_AGAIN;
    }
}
