package zabra.tools.canary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import zabra.bench.canary.Downtime;
import zabra.bench.canary.Event;
import zabra.bench.canary.Gap;
import zabra.bench.canary.History;
import zabra.bench.canary.Summary;
import zabra.bench.load.LatencySummary;

/** The picture, the summary and the metrics of a fortnight. */
final class CanaryReportsTest {
    private static final long WEEK_MILLIS = 7 * 86_400_000L;
    private static final String HOSTILE = "<script>&\u001b[2J";
    private static final History EMPTY = History.empty(false);
    private static final History.Span SPAN = new History.Span(0, 2 * WEEK_MILLIS, 0, 400);
    private static final LatencySummary NO_WRITES = new LatencySummary(0, 0, 0, 0, 0, 0, 0);

    private static Summary summary(boolean missesVoters, List<Event.Notice> limits) {
        Summary.Latency latency = new Summary.Latency(NO_WRITES, Summary.Latency.BOUNDS_MILLIS);
        return new Summary(
                SPAN,
                new Summary.Run(1, 1, false, false, Optional.empty(), List.of(), List.of()),
                new Summary.Requests(0, 0, latency, latency),
                EMPTY.found(),
                List.of(),
                limits,
                new Summary.Places(
                        place("ensemble"),
                        missesVoters,
                        place("application"),
                        List.of(place("a:1")),
                        List.of()),
                List.of(),
                List.of(
                        period("ZooKeeper 3.9.5", WEEK_MILLIS, 11_000),
                        period(HOSTILE, WEEK_MILLIS, 500),
                        period("Zabra 823f9c5", 60_000, 11_000)));
    }

    private static Summary.Place place(String name) {
        return new Summary.Place(name, 1, 2, 11_500, 11_000, 0, 0, true);
    }

    private static Summary.Period period(String product, long watchedMillis, long outageMillis) {
        Downtime downtime = new Downtime(1, outageMillis, outageMillis);
        return new Summary.Period(product, watchedMillis, downtime, downtime, 0, 0, NO_WRITES);
    }

    private static String chart() {
        return chart(summary(false, List.of()), 11_000, 1_000);
    }

    private static String chart(Summary summary, long longestMillis, long slowestMicros) {
        List<History.Change> changes =
                List.of(
                        new History.Change(0, "ZooKeeper 3.9.5"),
                        new History.Change(WEEK_MILLIS, HOSTILE));
        History.Row outages = new History.Row("ensemble", List.of(0L, longestMillis, 0L, 500L));
        return CanaryChart.svg(
                summary,
                new History(
                        SPAN,
                        EMPTY.traffic(),
                        EMPTY.found(),
                        List.of(new Summary.Place("ensemble", 1, 2, 0, longestMillis, 0, 0, true)),
                        3,
                        new History.Products(List.of(), changes, List.of()),
                        new History.Columns(
                                1_800_000_000,
                                List.of(outages),
                                List.of(new History.Column(1, 1_000, slowestMicros)))));
    }

    @Test
    void aLongerOutageHasAHigherBarInAColumnOfHalfAnHour() {
        List<Double> heights =
                Pattern.compile("height=\"([\\d.]+)\" fill=\"#cf222e\"")
                        .matcher(chart())
                        .results()
                        .map(bar -> Double.valueOf(bar.group(1)))
                        .toList();
        assertThat(heights).hasSize(2);
        assertThat(heights.getFirst()).isGreaterThan(2 * heights.getLast());
    }

    @Test
    void whatAServerCallsItselfStaysText() {
        assertThat(chart()).contains("&lt;script&gt;&amp;").doesNotContain("<script", "\u001b");
        assertThat(CanaryText.of(summary(false, List.of()))).doesNotContain("\u001b");
    }

    @Test
    void theSummaryHasTheProductsSideBySideAndItsResolution() {
        assertThat(CanaryText.of(summary(false, List.of())))
                .containsPattern("the longest outage +11.0 s +500 ms +11.0 s\n")
                .contains("every time of 400 ms");
    }

    @Test
    void periodsOfDifferentLengthsShowTheirShareOfTimeWithWrites() {
        String shares = " +99.9981 % of the time +99.9999 % of the time +81.6 % of the time\n";
        assertThat(CanaryText.of(summary(false, List.of())))
                .containsPattern("a server took writes" + shares)
                .containsPattern("an application could write" + shares);
    }

    @Test
    void peopleAndProgramsSeeTheCommitOfAnotherBuild() {
        Summary run = summary(false, List.of());
        assertThat(List.of(CanaryText.of(run), chart()))
                .allMatch(text -> text.contains("Zabra 823f9c5"));
        assertThat(CanaryJson.of(run).toString()).contains("\"product\":\"Zabra 823f9c5\"");
    }

    @Test
    void aScaleReachesTheHighestValue() {
        assertThat(chart()).doesNotContain(">17 min<");
        String chart = chart(summary(false, List.of()), 101_000, 2_300_000);
        assertThat(chart.substring(chart.indexOf("How long a write took"))).contains(">10 s<");
        assertThat(chart).contains(">17 min<");
    }

    @Test
    void noReportHasARowForAnEnsembleWithMissedVoters() {
        assertThat(CanaryMetrics.text(summary(false, List.of())))
                .contains("canary_incomplete 0\n", "canary_up{place=\"ensemble\"} 1\n");
        Summary run = summary(true, List.of(new Event.Notice(0, Gap.ENSEMBLE, "Only one.")));
        assertThat(CanaryMetrics.text(run))
                .contains("canary_incomplete 0\n", "canary_up{place=\"a:1\"} 1\n")
                .doesNotContain("place=\"ensemble\"");
        assertThat(CanaryJson.of(run).toString())
                .contains("Only one.")
                .doesNotContain("\"place\":\"ensemble\"", "\"ensemble\":");
        assertThat(List.of(CanaryText.of(run), chart(run, 500, 500)))
                .allSatisfy(text ->
                        assertThat(text)
                                .contains("Only one.", "No guarantee was broken.")
                                .doesNotContain("server took writes", "  ensemble\n"));
    }
}
