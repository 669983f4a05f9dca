package zabra.tools.canary;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import zabra.bench.canary.Downtime;
import zabra.bench.canary.Summary;
import zabra.bench.canary.Summary.Period;
import zabra.protocol.text.DurationText;

/** The products side by side, for the summary and for the picture. */
final class Comparison {
    private Comparison() {}

    /** The first row names the products, and the first cell of each other row names its figure. */
    static List<List<String>> rows(Summary run) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(row(run, "the servers ran", each -> ProductNames.shown(each.product())));
        rows.add(row(run, "watched for", each -> DurationText.precise(each.watchedMillis())));
        if (!run.at().missesVoters()) {
            rows.addAll(outages(run, "a server took writes", Period::ensemble));
        }
        rows.addAll(outages(run, "an application could write", Period::application));
        rows.add(row(run, "  it lost its session", each -> times(each.expiredSessions())));
        rows.add(
                row(
                        run,
                        "half of the writes took at most",
                        each -> time(each.writes().p50Micros())));
        rows.add(
                row(
                        run,
                        "99 % of the writes took at most",
                        each -> time(each.writes().p99Micros())));
        rows.add(row(run, "a broken guarantee was found", each -> times(each.broken())));
        return rows;
    }

    /** The share comes first, because the columns cover different times. */
    private static List<List<String>> outages(
            Summary run, String name, Function<Period, Downtime> downtime) {
        return List.of(
                row(run, name, each -> share(downtime.apply(each), each.watchedMillis())),
                row(run, "  outages", each -> times(downtime.apply(each))),
                row(run, "  the longest outage", each -> longest(downtime.apply(each))));
    }

    /** Rounds down, so that only a time without an outage has 100 %. */
    private static String share(Downtime downtime, long watchedMillis) {
        if (watchedMillis == 0) {
            return "-";
        }
        // An outage may have begun under the product before.
        long served = Math.max(0, watchedMillis - downtime.outageMillis());
        BigDecimal percent = BigDecimal.valueOf(1_000_000 * served / watchedMillis, 4);
        return percent.round(new MathContext(percent.intValue() < 99 ? 3 : 6, RoundingMode.DOWN))
                        .stripTrailingZeros()
                        .toPlainString()
                + " % of the time";
    }

    private static List<String> row(Summary run, String name, Function<Period, String> cell) {
        return Stream.concat(Stream.of(name), run.periods().stream().map(cell)).toList();
    }

    static String times(Downtime downtime) {
        return downtime.outages() == 0
                ? times(0)
                : times(downtime.outages())
                        + ", "
                        + DurationText.precise(downtime.outageMillis())
                        + " in all";
    }

    private static String times(long count) {
        return count == 0 ? "never" : count == 1 ? "once" : CanaryText.count(count) + " times";
    }

    private static String longest(Downtime downtime) {
        return downtime.outages() == 0 ? "-" : DurationText.precise(downtime.longestOutageMillis());
    }

    private static String time(double micros) {
        return micros == 0 ? "-" : String.format(Locale.ROOT, "%.1f ms", micros / 1e3);
    }
}
