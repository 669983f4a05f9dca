package zabra.bench.canary;

import java.util.List;
import java.util.Locale;

/**
 * Something that the canary could not check. Each gap makes the result incomplete, except {@link
 * #ENSEMBLE}: a user behind a load balancer cannot close that gap, so it only limits the result.
 */
public enum Gap {
    EARLIER_WRITES("whether the servers have kept earlier writes", Guarantee.WRITE_KEPT),
    LAST_WRITES("whether the servers have kept the last writes", Guarantee.WRITE_KEPT),
    FOREIGN_WRITE("the requests around a write of somebody else", Guarantee.values()),
    REFUSED("the guarantees that need a refused request", Guarantee.values()),
    EPHEMERAL("whether an ephemeral lives as long as its session", Guarantee.EPHEMERAL_ENDS),
    SERVERS("all servers", Guarantee.SAME_DATA),
    ENSEMBLE("the outages of the whole ensemble, or the data of all servers", Guarantee.SAME_DATA),
    GUARANTEES("all guarantees");

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<Guarantee> open;

    Gap(String text, Guarantee... open) {
        this.text = text;
        this.open = List.of(open);
    }

    /** Completes "The canary could not check". */
    public String text() {
        return text;
    }

    boolean leavesOpen(Guarantee guarantee) {
        return open.contains(guarantee);
    }

    /** The id in JSON and in metrics. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
