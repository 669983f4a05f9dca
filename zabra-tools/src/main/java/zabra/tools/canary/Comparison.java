package zabra.tools.canary;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import zabra.bench.canary.Downtime;
import zabra.bench.canary.Summary;
import zabra.bench.canary.Summary.Period;

/** The products side by side, for the summary and for the picture. */
final class Comparison {
    private Comparison() {}

    /** The first row names the products, and the first cell of each other row names its figure. */
    static List<List<String>> rows(Summary run) {
        boolean isKnown = !run.at().missesVoters();
        return List.of(
                row(run, "the servers ran", Period::product),
                row(run, "watched for", each -> CanaryText.duration(each.watchedMillis())),
                row(
                        run,
                        "no server took writes",
                        each -> isKnown ? times(each.ensemble()) : "unknown"),
                row(run, "  the longest time", each -> longest(each.ensemble())),
                row(run, "an application could not write", each -> times(each.application())),
                row(run, "  the longest time", each -> longest(each.application())),
                row(run, "  it lost its session", each -> times(each.expiredSessions())),
                row(
                        run,
                        "half of the writes took at most",
                        each -> time(each.writes().p50Micros())),
                row(
                        run,
                        "99 % of the writes took at most",
                        each -> time(each.writes().p99Micros())),
                row(run, "a broken guarantee was found", each -> times(each.broken())));
    }

    private static List<String> row(Summary run, String name, Function<Period, String> cell) {
        return Stream.concat(Stream.of(name), run.periods().stream().map(cell)).toList();
    }

    static String times(Downtime downtime) {
        return downtime.outages() == 0
                ? times(0)
                : times(downtime.outages())
                        + ", "
                        + CanaryText.duration(downtime.outageMillis())
                        + " in all";
    }

    private static String times(long count) {
        return count == 0 ? "never" : count == 1 ? "once" : CanaryText.count(count) + " times";
    }

    private static String longest(Downtime downtime) {
        return downtime.outages() == 0 ? "-" : CanaryText.duration(downtime.longestOutageMillis());
    }

    private static String time(double micros) {
        return micros == 0 ? "-" : String.format(Locale.ROOT, "%.1f ms", micros / 1e3);
    }
}
