package zabra.simulator.scoreboard;

/** The incidents whose figures the scoreboard adds up. */
public enum Group {
    /** Faults that stay, beside a healthy quorum. */
    LASTING,
    /** Up to three faults of a few seconds. */
    BRIEF,
    /** Two minutes of brief faults that ZooKeeper's timing sits out. */
    RECURRING,
    /** The leader is killed while all links or all disks are slow. */
    SLOW
}
