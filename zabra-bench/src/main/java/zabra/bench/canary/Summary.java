package zabra.bench.canary;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.bench.load.LatencySummary;

/**
 * What a canary has seen so far, in all its runs.
 *
 * @param gaps what it could not check, and why
 * @param limits why the result does not cover the whole ensemble
 * @param products what the servers have last said that they run
 */
public record Summary(
        History.Span span,
        Run run,
        Requests requests,
        History.Found found,
        List<Event.Notice> gaps,
        List<Event.Notice> limits,
        Places at,
        List<History.Running> products,
        List<Period> periods) {

    /**
     * The present run.
     *
     * @param awakeMillis the duration without pauses
     * @param awaitsCheck whether a first check is still to come, and nothing is known to prevent it
     * @param isTooShort whether there are gaps, and a longer run at this rate would close them all
     * @param continuedFrom the last write of the run before
     * @param lastWrites the newest last
     * @param uncheckedServers these have acknowledged no write
     */
    public record Run(
            long durationMillis,
            long awakeMillis,
            boolean awaitsCheck,
            boolean isTooShort,
            Optional<Write> continuedFrom,
            List<Write> lastWrites,
            List<String> uncheckedServers) {}

    /** The outcome of an unanswered request is unknown. */
    public record Requests(long sent, long unanswered, Latency writes, Latency reads) {}

    /** How often a guarantee was checked, and how often it was broken. */
    public record Checked(Guarantee guarantee, long checks, long broken) {}

    /**
     * @param ensemble the times without writes at all servers
     * @param missesVoters if so, the outages of the ensemble are unknown
     * @param application a session that knows all servers, and moves as an application's does
     * @param servers the sessions that each stay at one server
     * @param former the servers that only earlier runs have named
     */
    public record Places(
            Place ensemble,
            boolean missesVoters,
            Place application,
            List<Place> servers,
            List<Place> former) {

        /** The ensemble unless voters are missed, the application, and each server. */
        public List<Place> present() {
            return Stream.concat(
                            missesVoters
                                    ? Stream.of(application)
                                    : Stream.of(ensemble, application),
                            servers.stream())
                    .toList();
        }

        /** What the state file stores. */
        List<Place> all() {
            return Stream.of(List.of(ensemble, application), servers, former)
                    .flatMap(List::stream)
                    .toList();
        }
    }

    /**
     * How the writes went at one place.
     *
     * @param outageMillis the sum of the outages, with one that goes on
     * @param takesWrites false during an outage, and before the first write of this run
     */
    public record Place(
            String place,
            long writes,
            long outages,
            long outageMillis,
            long longestOutageMillis,
            long disconnections,
            long expiredSessions,
            boolean takesWrites) {

        public Downtime downtime() {
            return new Downtime(outages, outageMillis, longestOutageMillis);
        }
    }

    /**
     * All times in which the servers ran one product.
     *
     * @param expiredSessions those of the application
     */
    public record Period(
            String product,
            long watchedMillis,
            Downtime ensemble,
            Downtime application,
            long expiredSessions,
            long broken,
            LatencySummary writes) {}

    /**
     * {@code atMost} counts the requests that took no longer than each of {@link #BOUNDS_MILLIS}.
     */
    public record Latency(LatencySummary summary, List<Long> atMost) {
        public static final List<Long> BOUNDS_MILLIS =
                List.of(1L, 2L, 5L, 10L, 25L, 50L, 100L, 250L, 1_000L, 5_000L);
    }

    public boolean isBroken() {
        return found.guarantees().stream().anyMatch(each -> each.broken() > 0);
    }

    public Result result() {
        return isBroken() ? Result.BROKEN : gaps.isEmpty() ? Result.HELD : Result.INCOMPLETE;
    }

    /** Whether nothing was broken, and nothing but the user's options has prevented a check. */
    public boolean hasPassed() {
        return !isBroken() && (gaps.isEmpty() || run.isTooShort());
    }

    public Result result(Checked checked) {
        if (checked.broken() > 0) {
            return Result.BROKEN;
        }
        boolean isOpen =
                Stream.concat(gaps.stream(), limits.stream())
                        .anyMatch(each -> each.gap().leavesOpen(checked.guarantee()));
        return isOpen || checked.checks() == 0 ? Result.INCOMPLETE : Result.HELD;
    }
}
