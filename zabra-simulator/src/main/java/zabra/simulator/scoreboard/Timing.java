package zabra.simulator.scoreboard;

/** The two settings that the scoreboard compares. */
public enum Timing {
    FAST_FAILOVER(500, "fast failover"),
    /** Zabra with {@code failover.timeoutMs=0}, and not ZooKeeper itself. */
    ZOOKEEPER(0, "ZooKeeper's timing");

    private final int failoverMillis;
    private final String title;

    Timing(int failoverMillis, String title) {
        this.failoverMillis = failoverMillis;
        this.title = title;
    }

    int failoverMillis() {
        return failoverMillis;
    }

    public String title() {
        return title;
    }
}
