package zabra.storage;

/**
 * Says whether this process may make the system calls that a server can do without. A filter can
 * kill a process for a call, and does not tell beforehand for which. Thread-safe.
 */
public final class OptionalCalls {

    private static volatile boolean avoided;

    private OptionalCalls() {}

    /** A server calls this at its start. A command does not, because it can be run again. */
    public static void avoidUnderAFilter() {
        avoided =
                System.getProperty("os.name").equals("Linux")
                        && !Processes.status(Processes.SELF, "Seccomp").equals("0");
    }

    static boolean areAllowed() {
        return !avoided;
    }
}
