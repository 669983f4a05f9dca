package zabra.interop.baddays;

/** What is compared, once for the harmed server's clients and once for all other clients. */
enum Measure {
    READS,
    WRITES,
    DISCONNECTIONS,
    LATCHES,
    SESSIONS;

    /** ZooKeeper's client waits a random time of up to a second before each reconnection. */
    private static final long TOLERANCE_MILLIS = 1500;

    /** Also for counts: it is chance how many of several restarts a moving client meets. */
    private static final double TOLERANCE_FACTOR = 1.2;

    boolean isGap() {
        return this == READS || this == WRITES;
    }

    /** The longest gap in milliseconds, or the sum of the counts. Without clients it is 0. */
    long of(Outcome outcome, boolean harmed) {
        var values =
                outcome.servers().stream()
                        .filter(server -> server.harmed() == harmed)
                        .mapToLong(this::of);
        return isGap() ? values.max().orElse(0) : values.sum();
    }

    private long of(Outcome.Server server) {
        return switch (this) {
            case READS -> server.reader().gapMillis();
            case WRITES -> server.writer().gapMillis();
            case DISCONNECTIONS ->
                    server.reader().disconnections() + (long) server.writer().disconnections();
            case LATCHES -> server.reader().lostLatches() + (long) server.writer().lostLatches();
            case SESSIONS ->
                    server.reader().expiredSessions() + (long) server.writer().expiredSessions();
        };
    }

    boolean isWorse(long zabra, long zookeeper) {
        return zabra > zookeeper * TOLERANCE_FACTOR + (isGap() ? TOLERANCE_MILLIS : 0);
    }
}
