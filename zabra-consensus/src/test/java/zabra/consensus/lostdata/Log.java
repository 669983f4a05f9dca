package zabra.consensus.lostdata;

/** The transactions that a server has. The {@link State} knows their zxids. */
enum Log {
    NOTHING,
    /** Only the znodes that the ensemble had before the search began. */
    OLD_ZNODES,
    WRITE,
    CHANGE,
    WRITE_AND_CHANGE;

    boolean hasWrite() {
        return this == WRITE || this == WRITE_AND_CHANGE;
    }

    boolean hasChange() {
        return this == CHANGE || this == WRITE_AND_CHANGE;
    }

    Log withWrite() {
        return hasChange() ? WRITE_AND_CHANGE : WRITE;
    }

    Log withChange() {
        return hasWrite() ? WRITE_AND_CHANGE : CHANGE;
    }

    boolean contains(Log other) {
        return (hasWrite() || !other.hasWrite()) && (hasChange() || !other.hasChange());
    }
}
