package zabra.bench.canary;

import java.util.Locale;

/** What ZooKeeper promises, and the canary checks. */
public enum Guarantee {
    WRITE_KEPT("no acknowledged write is lost"),
    WRITE_ONCE("no write is applied twice"),
    SESSION_ORDER("a session keeps its order, and sees no older data"),
    SYNC_CURRENT("a read after a sync is current"),
    SAME_DATA("all servers show the same data for a version"),
    WATCH_FIRES("no watch event is missed"),
    ONE_HOLDER("a lock has one holder"),
    EPHEMERAL_ENDS("an ephemeral ends with its session");

    private final String text;

    Guarantee(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }

    /** The id in JSON and in metrics. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
