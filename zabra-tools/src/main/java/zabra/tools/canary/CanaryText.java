package zabra.tools.canary;

import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import zabra.bench.canary.Event;
import zabra.bench.canary.Summary;
import zabra.bench.load.BenchReport;
import zabra.protocol.Printable;
import zabra.tools.access.AccessText;
import zabra.tools.text.Dates;
import zabra.tools.text.Table;

/** The canary's events and summary for people. No text ends with a line break. */
public final class CanaryText {
    private static final Dates TIME =
            new Dates(DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT));

    private CanaryText() {}

    /** The first line of a run. */
    public static String start(StateFile file) {
        StateFile.State state = file.state();
        return Printable.line(
                "The canary writes %s, and keeps its last writes in %s.%s"
                        .formatted(
                                state.znode(),
                                file.path(),
                                state.lastWrites().isEmpty()
                                        ? ""
                                        : " It goes on from "
                                                + TIME.text(state.lastWrites().getLast().time())
                                                + "."));
    }

    /** One line. A broken guarantee has its proof below that line. */
    public static String of(Event event) {
        String text =
                switch (event) {
                    case Event.Outage(_, String place, long millis, String reason) ->
                            "%s: writes again after %s%s"
                                    .formatted(place, duration(millis), because(place, reason));
                    case Event.Waiting(_, String place, String reason) ->
                            place + ": no writes" + because(place, reason);
                    case Event.Expired(_, String place) -> place + ": the session has expired";
                    case Event.Paused(_, long millis) ->
                            "The canary was paused for %s, or its clock jumped. This is no outage."
                                    .formatted(duration(millis));
                    case Event.Notice(_, String message) -> message;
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
        return "\n  " + broken.message() + "\n" + indented(table);
    }

    private static String indented(Table table) {
        return table.lines().stream().map("  "::concat).collect(Collectors.joining("\n"));
    }

    static String duration(long millis) {
        if (millis < 1_000) {
            return millis + " ms";
        }
        return millis < 60_000
                ? String.format(Locale.ROOT, "%.1f s", millis / 1e3)
                : AccessText.duration(millis);
    }

    private static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    public static String progress(Summary run) {
        return "%s  %s requests  %s/%s servers take writes  outages %s  %s"
                .formatted(
                        AccessText.duration(run.durationMillis()),
                        count(run.requests().sent()),
                        run.servers().stream().filter(Summary.Place::takesWrites).count(),
                        run.servers().size(),
                        run.ensemble().outages(),
                        run.isBroken() ? "BROKEN" : "ok");
    }

    public static String of(Summary run) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "%s requests in %s, %s without a reply.%s"
                        .formatted(
                                count(run.requests().sent()),
                                duration(run.durationMillis()),
                                count(run.requests().unanswered()),
                                run.pausedMillis() < 1_000
                                        ? ""
                                        : " The canary was paused for "
                                                + duration(run.pausedMillis())
                                                + "."));
        lines.addAll(List.of("", guarantees(run), "", places(run), ""));
        lines.add(latency("writes", run.requests().writes()));
        lines.add(latency("reads", run.requests().reads()));
        lines.addAll(List.of("", verdict(run)));
        return String.join("\n", lines);
    }

    private static String latency(String name, Summary.Latency latency) {
        return latency.summary().operations() == 0
                ? "  %-10s  no latency was measured".formatted(name)
                : BenchReport.latency(name, latency.summary());
    }

    private static String guarantees(Summary run) {
        Table table = new Table(1, List.of("checks", "result", "guarantee"));
        for (Summary.Checked each : run.guarantees()) {
            String result = each.broken() > 0 ? "BROKEN" : each.checks() > 0 ? "held" : "unchecked";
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
        for (Summary.Place each : run.places()) {
            boolean hasSession = !each.equals(run.ensemble());
            table.add(
                    List.of(
                            count(each.writes()),
                            count(each.outages()),
                            each.outages() == 0 ? "-" : duration(each.outageMillis()),
                            each.outages() == 0 ? "-" : duration(each.longestOutageMillis()),
                            hasSession ? count(each.disconnections()) : "-",
                            hasSession ? count(each.expiredSessions()) : "-",
                            each.place() + (each.takesWrites() ? "" : " (no writes now)")));
        }
        return indented(table);
    }

    static String verdict(Summary run) {
        if (run.isBroken()) {
            return "The servers have broken a guarantee.";
        }
        if (run.gap().isPresent()) {
            return Printable.line("The check is incomplete: " + run.gap().get() + ".");
        }
        return "No guarantee was broken."
                + (run.disturbances().notices() == 0
                        ? ""
                        : " But the canary was disturbed: see its messages.");
    }
}
