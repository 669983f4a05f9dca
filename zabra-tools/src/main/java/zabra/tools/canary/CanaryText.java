package zabra.tools.canary;

import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.bench.canary.Event;
import zabra.bench.canary.History;
import zabra.bench.canary.Result;
import zabra.bench.canary.Summary;
import zabra.bench.canary.Write;
import zabra.bench.load.BenchReport;
import zabra.protocol.Printable;
import zabra.protocol.text.DurationText;
import zabra.tools.text.Dates;
import zabra.tools.text.Table;

/** The canary's events and summary for people. No text ends with a line break. */
public final class CanaryText {
    private static final Dates TIME =
            new Dates(DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT));

    private static final Dates MINUTE =
            new Dates(DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT));

    /** For a reader who knows neither product. */
    static final List<String> INTRODUCTION =
            List.of(
                    "Applications keep shared data on a group of servers, the ensemble, and wait"
                            + " while they cannot write there.",
                    "The canary is a test program that writes all the time, and checks guarantees"
                            + " such as \"no acknowledged write is lost\".");

    private CanaryText() {}

    /** The first lines of a run, with what the earlier runs have found. */
    public static String start(StateFile file) {
        StateFile.State state = file.state();
        List<String> lines = new ArrayList<>();
        lines.add(
                Printable.line(
                        "The canary writes %s, and keeps its state in %s. %s"
                                .formatted(
                                        state.znode(),
                                        file.path(),
                                        origin(
                                                state.lastWrites().reversed().stream()
                                                        .findFirst()))));
        History.Found found = state.past().found();
        Stream.concat(found.proofs().stream(), found.gaps().stream())
                .map(CanaryText::of)
                .forEach(lines::add);
        return String.join("\n", lines);
    }

    private static String origin(Optional<Write> earlier) {
        return earlier.map(write ->
                        "This run continues from the write of %s (version %s, zxid %s)."
                                .formatted(TIME.text(write.time()), write.version(), write.mzxid()))
                .orElse("This run has no earlier write to check.");
    }

    /** One line. A broken guarantee has its proof below that line. */
    public static String of(Event event) {
        String text =
                switch (event) {
                    case Event.Outage(_, String place, long millis, String reason) ->
                            "%s: writes again after %s%s"
                                    .formatted(
                                            place,
                                            DurationText.precise(millis),
                                            because(place, reason));
                    case Event.Waiting(_, String place, String reason) ->
                            place + ": no writes" + because(place, reason);
                    case Event.Expired(_, String place) -> place + ": the session has expired";
                    case Event.Paused(_, long millis) ->
                            "The canary was paused for %s, or its clock jumped. This is no outage."
                                    .formatted(DurationText.precise(millis));
                    case Event.Runs(_, String place, String product) ->
                            place + ": runs " + ProductNames.shown(product);
                    case Event.Notice(_, _, String message) -> message;
                    case Event.Broken broken -> "BROKEN: " + broken.guarantee().text();
                };
        return TIME.text(event.time())
                + "  "
                + Printable.line(text)
                + (event instanceof Event.Broken broken ? proof(broken) : "");
    }

    private static String because(String place, String reason) {
        String brief = reason.replace(" to " + place + ":", ":").replace(place + ": ", "");
        return reason.isEmpty() ? "" : " (" + brief + ")";
    }

    private static String proof(Event.Broken broken) {
        Table table = new Table(0, List.of("reply at", "server", "session", "request"));
        broken.proof()
                .forEach(each ->
                        table.add(
                                List.of(
                                        TIME.text(each.time()),
                                        each.address(),
                                        each.session(),
                                        each.text())));
        return "\n  " + Printable.line(broken.message()) + "\n" + indented(table);
    }

    private static String indented(Table table) {
        return table.lines().stream().map("  "::concat).collect(Collectors.joining("\n"));
    }

    static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    public static String progress(Summary run) {
        List<Summary.Place> servers = run.at().servers();
        return "%s  %s requests  %s/%s servers take writes  outages %s  %s"
                .formatted(
                        DurationText.compact(run.span().durationMillis()),
                        count(run.requests().sent()),
                        servers.stream().filter(Summary.Place::takesWrites).count(),
                        servers.size(),
                        run.at().missesVoters() ? "unknown" : run.at().ensemble().outages(),
                        word(run.result()));
    }

    private static String word(Result result) {
        return result == Result.BROKEN ? "BROKEN" : result.toString();
    }

    public static String of(Summary run) {
        List<List<String>> rows = Comparison.rows(run);
        Table products = new Table(0, rows.getFirst());
        rows.stream().skip(1).forEach(products::add);
        List<String> lines = new ArrayList<>(INTRODUCTION);
        lines.add(extent(run));
        lines.add(
                "%s requests, %s without a reply. %s"
                        .formatted(
                                count(run.requests().sent()),
                                count(run.requests().unanswered()),
                                origin(run.run().continuedFrom())));
        lines.addAll(List.of("", indented(products), "", resolution(run)));
        lines.addAll(List.of("", guarantees(run), "", places(run), ""));
        lines.add(latency("writes", run.requests().writes()));
        lines.add(latency("reads", run.requests().reads()));
        lines.add("");
        lines.addAll(reasons(run));
        lines.add(headline(run));
        return String.join("\n", lines);
    }

    static String extent(Summary run) {
        History.Span span = run.span();
        return "The canary has watched the servers for %s since %s.%s"
                .formatted(
                        DurationText.precise(span.durationMillis() - span.pausedMillis()),
                        MINUTE.text(span.time()),
                        span.pausedMillis() < 1_000
                                ? ""
                                : " For another %s it was stopped or paused."
                                        .formatted(DurationText.precise(span.pausedMillis())));
    }

    static String resolution(Summary run) {
        return ("It sees every time of %s in which %s takes writes. It can miss a shorter"
                        + " time, and a longer one at a single server.")
                .formatted(
                        DurationText.precise(run.span().resolutionMillis()),
                        run.at().missesVoters() ? "none of its addresses" : "no server");
    }

    private static String latency(String name, Summary.Latency latency) {
        return latency.summary().operations() == 0
                ? "  %-10s  no latency was measured".formatted(name)
                : BenchReport.latency(name, latency.summary());
    }

    private static String guarantees(Summary run) {
        Table table = new Table(1, List.of("checks", "result", "guarantee"));
        for (Summary.Checked each : run.found().guarantees()) {
            String result = word(run.result(each));
            table.add(List.of(count(each.checks()), result, each.guarantee().text()));
        }
        return indented(table);
    }

    private static String places(Summary run) {
        Table table =
                new Table(
                        6,
                        List.of(
                                "writes",
                                "outages",
                                "in all",
                                "longest",
                                "disconnections",
                                "expired",
                                "at"));
        for (Summary.Place each :
                Stream.concat(run.at().present().stream(), run.at().former().stream()).toList()) {
            boolean hasSession = !each.equals(run.at().ensemble());
            table.add(
                    List.of(
                            count(each.writes()),
                            count(each.outages()),
                            each.outages() == 0 ? "-" : DurationText.precise(each.outageMillis()),
                            each.outages() == 0
                                    ? "-"
                                    : DurationText.precise(each.longestOutageMillis()),
                            hasSession ? count(each.disconnections()) : "-",
                            hasSession ? count(each.expiredSessions()) : "-",
                            each.place() + remark(run, each)));
        }
        return indented(table);
    }

    private static String remark(Summary run, Summary.Place place) {
        if (run.at().former().contains(place)) {
            return " (only in earlier runs)";
        }
        return run.products().stream()
                        .filter(each -> each.server().equals(place.place()))
                        .map(each -> ", " + ProductNames.shown(each.product()))
                        .collect(Collectors.joining())
                + (place.takesWrites() ? "" : " (no writes now)");
    }

    /** One line for each broken guarantee, gap and limit. */
    static List<String> reasons(Summary run) {
        List<String> lines = new ArrayList<>();
        for (Event.Broken proof : run.found().proofs()) {
            lines.add(
                    "Broken at %s: %s. %s"
                            .formatted(
                                    MINUTE.text(proof.time()),
                                    proof.guarantee().text(),
                                    proof.message()));
        }
        for (Event.Notice gap :
                Stream.concat(run.gaps().stream(), run.limits().stream()).toList()) {
            lines.add("The canary could not check " + gap.gap().text() + ". " + gap.message());
        }
        if (run.run().isTooShort()) {
            lines.add("The run was too short for these checks. Raise --duration or --rate.");
        }
        if (run.isBroken() || !run.found().gaps().isEmpty()) {
            lines.add("The state file keeps this result. To begin a new check, add --reset.");
        }
        return lines.stream().map(Printable::line).toList();
    }

    static String headline(Summary run) {
        if (run.isBroken()) {
            return "The servers have broken a guarantee.";
        }
        return run.hasPassed() ? "No guarantee was broken." : "The check is incomplete.";
    }
}
