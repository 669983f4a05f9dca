package zabra.bench.canary;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.bench.load.LatencySummary;

/**
 * What a run has seen so far.
 *
 * @param time of its start, in milliseconds since 1970
 * @param pausedMillis the part of the duration in which the canary did not run
 * @param ensemble the times without writes at all servers
 * @param application a session that knows all servers, and moves as an application's does
 * @param servers the sessions that each stay at one server
 * @param lastWrites the newest last
 */
public record Summary(
        long time,
        long durationMillis,
        long pausedMillis,
        Requests requests,
        Disturbances disturbances,
        List<Checked> guarantees,
        Place ensemble,
        Place application,
        List<Place> servers,
        List<Write> lastWrites) {

    /** The outcome of an unanswered request is unknown. */
    public record Requests(long sent, long unanswered, Latency writes, Latency reads) {}

    /**
     * What has kept the canary from its work.
     *
     * @param refusals the notices about refused requests
     * @param missesZnode whether the znode is gone, and no server has told why
     */
    public record Disturbances(long notices, long refusals, boolean missesZnode) {}

    /** How often a guarantee was checked, and how often it was broken. */
    public record Checked(Guarantee guarantee, long checks, long broken) {}

    /**
     * How the writes went at one place.
     *
     * @param outageMillis the sum of the outages, with one that goes on
     * @param takesWrites false during an outage, and before the first write
     */
    public record Place(
            String place,
            long writes,
            long outages,
            long outageMillis,
            long longestOutageMillis,
            long disconnections,
            long expiredSessions,
            boolean takesWrites) {}

    /**
     * {@code atMost} counts the requests that took no longer than each of {@link #BOUNDS_MILLIS}.
     */
    public record Latency(LatencySummary summary, List<Long> atMost) {
        public static final List<Long> BOUNDS_MILLIS =
                List.of(1L, 2L, 5L, 10L, 25L, 50L, 100L, 250L, 1_000L, 5_000L);
    }

    /** The ensemble, the application, and each server. */
    public List<Place> places() {
        return Stream.concat(Stream.of(ensemble, application), servers.stream()).toList();
    }

    public boolean isBroken() {
        return guarantees.stream().anyMatch(each -> each.broken() > 0);
    }

    /** Why the check is incomplete, if it is. */
    public Optional<String> gap() {
        if (!uncheckedServers().isEmpty()) {
            return Optional.of(
                    "no write was acknowledged at " + String.join(", ", uncheckedServers()));
        }
        if (disturbances.missesZnode()) {
            return Optional.of("the canary's znode is gone, and the reason is unknown");
        }
        return disturbances.refusals() > 0
                        && guarantees.stream().anyMatch(each -> each.checks() == 0)
                ? Optional.of("a server has refused requests, and a guarantee is unchecked")
                : Optional.empty();
    }

    /** The servers about which the run says nothing, because they acknowledged no write. */
    public List<String> uncheckedServers() {
        return servers.stream().filter(each -> each.writes() == 0).map(Place::place).toList();
    }
}
