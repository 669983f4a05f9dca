package zabra.simulator.machine;

/** The lines of the trace that stand for a server's warnings. A server's number follows each. */
public final class Warnings {
    /** A restore keeps this server from electing a leader with that one. */
    public static final String EXCLUDES = "warns that it excludes server ";

    /** That leader lacks data that this server has. */
    public static final String REFUSES = "warns that it refuses leader ";

    private Warnings() {}
}
