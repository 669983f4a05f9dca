package zabra.tools.access;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import zabra.admin.reports.AccessReports.Gap;
import zabra.admin.survey.AccessSurvey;
import zabra.peer.access.Refusals;
import zabra.peer.access.TreeRules;
import zabra.protocol.text.DurationText;
import zabra.tools.text.Dates;
import zabra.tools.text.Table;

/** The output of {@code zabra access} for people. */
public final class AccessText {
    private static final int ROWS_MAX = 100;
    private static final Dates TIME =
            new Dates(
                    DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss")
                            .withZone(ZoneId.systemDefault()));

    private AccessText() {}

    public static String time(long millis) {
        return TIME.text(millis);
    }

    /** The first warnings, and the number of the others. */
    public static List<String> first(List<String> warnings) {
        List<String> shown =
                new ArrayList<>(warnings.subList(0, Math.min(warnings.size(), ROWS_MAX)));
        if (warnings.size() > ROWS_MAX) {
            shown.add("and " + (warnings.size() - ROWS_MAX) + " more warnings, which --json shows");
        }
        return shown;
    }

    /** Such as {@code 3 blocks protect /}. */
    public static String describe(String text) {
        return TreeRules.describe(text);
    }

    public static List<String> overview(
            AccessSurvey.Overview all, AccessLine line, long nowMillis) {
        List<String> lines = new ArrayList<>();
        long since = all.rules().watchedSince();
        lines.add("Rules:     " + rules(all));
        lines.add(
                "Rehearsal: "
                        + (all.rules().rehearsed().isEmpty()
                                ? "none"
                                : describe(all.rules().rehearsed())));
        lines.add(
                "Watching:  "
                        + (since == 0
                                ? "no. To record who uses what, run: " + line.of("watch")
                                : "since "
                                        + time(since)
                                        + ", for "
                                        + DurationText.compact(nowMillis - since)));
        gaps(all.gaps()).forEach(gap -> lines.add("           " + gap));
        if (since != 0) {
            lines.addAll(
                    table(
                            "Who uses what",
                            0,
                            "CLIENT|SUBTREE|NEEDS|LAST",
                            all.uses(),
                            use ->
                                    List.of(
                                            use.client(),
                                            use.path(),
                                            use.permissions(),
                                            time(use.last()))));
        }
        if (!all.rules().rehearsed().isEmpty()) {
            lines.addAll(refusals("The rehearsal would have refused", all.wouldRefuse()));
        }
        if (!all.rules().enforced().isEmpty() || !all.refused().rows().isEmpty()) {
            lines.addAll(refusals("Refused since the last apply", all.refused()));
        }
        return lines;
    }

    private static String rules(AccessSurvey.Overview all) {
        String text = all.rules().enforced();
        if (!text.isEmpty() && all.revertsInMillis() >= 0) {
            return describe(text)
                    + ", on trial. They revert in "
                    + DurationText.compact(all.revertsInMillis());
        }
        return (text.isEmpty() ? "none" : describe(text) + ", confirmed")
                + (all.reverted() == 0
                        ? ""
                        : ". The last change was reverted at " + time(all.reverted()));
    }

    public static List<String> gaps(List<AccessSurvey.ServerGap> gaps) {
        return gaps.stream()
                .map(each ->
                        "Server "
                                + each.server()
                                + switch (each.gap().reason()) {
                                    case Gap.STOPPED -> " was stopped";
                                    case Gap.CRASHED -> " crashed, and has recorded nothing";
                                    default -> " has no record";
                                }
                                + " from "
                                + time(each.gap().from())
                                + " to "
                                + time(each.gap().to())
                                + ".")
                .toList();
    }

    public static List<String> refusals(String title, Refusals.Report report) {
        List<String> lines =
                table(
                        title,
                        1,
                        "COUNT|CLIENT|ACTION|PATH|RULE",
                        report.rows(),
                        row ->
                                List.of(
                                        Long.toString(row.count()),
                                        row.client(),
                                        row.action(),
                                        row.path(),
                                        row.rule()));
        if (report.dropped() > 0) {
            lines.add("The list had no room for " + report.dropped() + " older refusals.");
        }
        return lines;
    }

    public static List<String> unused(UnusedSubtrees.Found found, long watchedSince) {
        return table(
                "Unused subtrees",
                1,
                "ZNODES|SUBTREE|UNUSED SINCE|NOTE",
                found.unused(),
                row ->
                        List.of(
                                Long.toString(row.znodes()),
                                row.path(),
                                row.lastUse() == 0
                                        ? "before " + time(watchedSince)
                                        : time(row.lastUse()),
                                row.parentRead() ? "a client reads or lists its parent" : ""));
    }

    /** Returns an empty line, the title and the table. */
    private static <T> List<String> table(
            String title,
            int numberColumns,
            String heads,
            List<T> rows,
            Function<T, List<String>> cells) {
        List<String> lines =
                new ArrayList<>(List.of("", title + (rows.isEmpty() ? ": nothing" : ":")));
        if (!rows.isEmpty()) {
            Table table = new Table(numberColumns, List.of(heads.split("\\|", -1)));
            rows.stream().limit(ROWS_MAX).map(cells).forEach(table::add);
            table.lines().forEach(line -> lines.add(line.stripTrailing()));
        }
        if (rows.size() > ROWS_MAX) {
            lines.add("and " + (rows.size() - ROWS_MAX) + " more rows, which --json shows");
        }
        return lines;
    }
}
