package zabra.tools.load;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import zabra.protocol.Printable;
import zabra.server.reports.Row;

/** Prints the capacity warnings of a merged report. */
record CapacityText(Row report) {
    /** The live view cuts long lines, and the advice comes last. So the text is wrapped. */
    private static final Pattern LINE = Pattern.compile("\\S.{0,77}(?= |$)|\\S+");

    /** The most urgent warnings, each with what to do. */
    List<String> warnings(int countMax) {
        List<Row> warnings =
                report.rows("capacity").stream().filter(row -> row.is("warning")).toList();
        List<String> lines = new ArrayList<>();
        for (Row row : warnings.subList(0, Math.min(countMax, warnings.size()))) {
            String text =
                    (row.is("replicated")
                                    ? "Warning: "
                                    : "Warning for server " + row.text("server") + ": ")
                            + row.text("message")
                            + " "
                            + row.text("advice");
            LINE.matcher(Printable.line(text))
                    .results()
                    .forEach(line -> lines.add((line.start() == 0 ? "" : "  ") + line.group()));
        }
        if (warnings.size() > countMax) {
            lines.add("The view capacity has " + (warnings.size() - countMax) + " more.");
        }
        report.list("capacityUnknown")
                .forEach(sid -> lines.add("The capacity of server " + sid + " is not known."));
        return lines;
    }

    static List<String> cells(Row row) {
        return List.of(
                (int) (100 * row.number("share")) + "%",
                row.is("replicated") ? "all" : row.text("server"),
                row.text("message"));
    }
}
