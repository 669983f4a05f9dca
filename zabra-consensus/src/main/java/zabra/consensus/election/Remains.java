package zabra.consensus.election;

/** What a voter without a vote still has in its files. */
public sealed interface Remains {
    /** The voter has no data. */
    record Nothing() implements Remains {}

    /** The voter has a tree up to that zxid, and may have lost later transactions. */
    record Snapshot(long zxid) implements Remains {}

    /** The files may have any write. They are damaged, or wait after a restore. */
    record Unknown() implements Remains {}
}
