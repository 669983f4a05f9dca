package zabra.server.run;

/** Why the process of a server ended, and the exit code that says so. The codes are ZooKeeper's. */
public enum ServerExit {
    STOPPED(0, "stopped as asked (SIGTERM, Ctrl-C)"),
    FAILED(1, "something failed; the message says what"),
    INVALID(2, "wrong arguments or configuration"),
    DATA_DIR(3, "the data directory cannot be used"),
    PAGES_PORT(4, "a port for pages (health.port, metricsProvider.httpPort) is taken"),
    SNAPSHOT(10, "the first snapshot cannot be written"),
    QUORUM_PORT(14, "a port for the other servers is taken");

    private final int number;
    private final String meaning;

    ServerExit(int number, String meaning) {
        this.number = number;
        this.meaning = meaning;
    }

    /** The exit code. */
    public int number() {
        return number;
    }

    /** A short description. */
    public String meaning() {
        return meaning;
    }
}
