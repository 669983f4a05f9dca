package zabra.interop.baddays;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the results as the tables of {@code bench/results/bad-days.md}. */
final class Table {
    private static final String BEGIN = "<!-- table: written by bench/bad-days -->\n";
    private static final String BEGIN_RECURRING =
            "<!-- table of recurring faults: written by bench/bad-days -->\n";
    private static final String END = "<!-- end of table -->\n";
    private static final String HEAD =
            """
            | fault | at | states | affected server: Zabra | ZooKeeper | other servers: Zabra | ZooKeeper | Zabra is |
            | --- | --- | --- | --- | --- | --- | --- | --- |
            """;
    private static final String HEAD_RECURRING =
            """
            | fault | clients: Zabra | ZooKeeper | elections: Zabra | ZooKeeper | wait for | Zabra | ZooKeeper | Zabra is |
            | --- | --- | --- | ---: | ---: | --- | ---: | ---: | --- |
            """;

    private Table() {}

    /** Replaces the page's tables. */
    static void write(Path page, Results results) throws IOException {
        String text = replace(Files.readString(page), BEGIN, of(results));
        Files.writeString(page, replace(text, BEGIN_RECURRING, ofRecurring(results)));
    }

    private static String replace(String text, String begin, String table) {
        int start = text.indexOf(begin) + begin.length();
        return text.substring(0, start) + table + text.substring(text.indexOf(END, start));
    }

    static String of(Results results) {
        return of(results, Cells.all(), HEAD);
    }

    static String ofRecurring(Results results) {
        return of(results, List.of(RecurringFault.values()), HEAD_RECURRING);
    }

    private static String of(Results results, List<? extends Case> cells, String head) {
        List<Row> rows = cells.stream().flatMap(cell -> results.of(cell).stream()).toList();
        return "%d of %d cells, measured on %s with build %s, on %d cores.\n\n%s%s\n"
                .formatted(
                        rows.size(),
                        cells.size(),
                        distinct(rows.stream().map(Row::date)),
                        distinct(rows.stream().map(Row::build)),
                        Runtime.getRuntime().availableProcessors(),
                        head,
                        rows.stream()
                                .flatMap(row -> lines(row).stream())
                                .collect(Collectors.joining("\n")));
    }

    private static String distinct(Stream<String> words) {
        return words.distinct().sorted().collect(Collectors.joining(" and "));
    }

    /** One line for each run of the cell, in the order of the runs. */
    static List<String> lines(Row row) {
        return IntStream.range(0, row.attempts().size()).mapToObj(run -> line(row, run)).toList();
    }

    private static String line(Row row, int run) {
        Attempt attempt = row.attempts().get(run);
        List<String> columns =
                RecurringFault.withTitle(row.cell())
                        .map(fault -> columns(fault, attempt))
                        .orElseGet(() -> columns(row, attempt));
        String number = row.attempts().size() == 1 ? "" : "run " + (run + 1) + ": ";
        Row alone = new Row(row.cell(), row.build(), row.date(), List.of(attempt));
        return "| %s | %s%s |"
                .formatted(String.join(" | ", columns), number, alone.verdict(Explanation.ALL));
    }

    private static List<String> columns(Row row, Attempt attempt) {
        List<String> columns =
                new ArrayList<>(List.of(row.cell().replace(",", ", ").split("/", -1)));
        for (boolean harmed : List.of(true, false)) {
            columns.add(figures(attempt.zabra(), harmed));
            columns.add(figures(attempt.zookeeper(), harmed));
        }
        return columns;
    }

    private static List<String> columns(RecurringFault fault, Attempt attempt) {
        return List.of(
                Cell.word(fault),
                figures(attempt.zabra(), false),
                figures(attempt.zookeeper(), false),
                elections(attempt.zabra()),
                elections(attempt.zookeeper()),
                fault.awaited(),
                waited(attempt.zabra()),
                waited(attempt.zookeeper()));
    }

    private static String elections(Outcome outcome) {
        return outcome.ran() ? Long.toString(outcome.course().elections()) : "";
    }

    private static String waited(Outcome outcome) {
        if (!outcome.ran()) {
            return "";
        }
        Course course = outcome.course();
        return (course.arrived() ? "" : "over ")
                + String.format(Locale.ROOT, "%.1f", course.waitMillis() / 1000.0);
    }

    private static String figures(Outcome outcome, boolean harmed) {
        if (!outcome.ran()) {
            return "no result";
        }
        String gaps =
                String.format(
                        Locale.ROOT,
                        "%.1f / %.1f",
                        Measure.READS.of(outcome, harmed) / 1000.0,
                        Measure.WRITES.of(outcome, harmed) / 1000.0);
        List<Long> counts =
                Stream.of(Measure.values())
                        .filter(measure -> !measure.isGap())
                        .map(measure -> measure.of(outcome, harmed))
                        .toList();
        String events =
                counts.stream().map(String::valueOf).collect(Collectors.joining(", ", " (", ")"));
        String figures = counts.stream().anyMatch(count -> count > 0) ? gaps + events : gaps;
        if (harmed && outcome.refusedSessions() > 0) {
            figures += ", " + outcome.refusedSessions() + " refused";
        }
        return harmed && !outcome.recovered() ? figures + ", no recovery" : figures;
    }
}
