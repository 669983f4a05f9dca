package zabra.server.reports;

import java.util.List;
import java.util.stream.Stream;
import zabra.protocol.Printable;

/**
 * What one server has answered.
 *
 * @param address empty if it is not known
 * @param problem empty if there is a report
 */
public record Answer(long sid, String address, Row report, String problem) {
    public boolean isGood() {
        return problem.isEmpty();
    }

    /** A table of the report, with the server in each row. */
    Stream<Row> rows(String name) {
        return report.rows(name).stream().map(row -> row.put("server", sid));
    }

    /** The start of a result: which servers are in it. */
    public static Row heading(List<Answer> all) {
        return Row.empty()
                .put("complete", all.stream().allMatch(Answer::isGood))
                .putRows("servers", all.stream().map(Answer::server).toList());
    }

    /** One line for each server that is missing from a result. */
    public static Stream<String> missing(Row result) {
        return result.rows("servers").stream()
                .filter(row -> !row.text("problem").isEmpty())
                .map(row ->
                        Printable.line(
                                "server "
                                        + row.text("server")
                                        + " is not included: "
                                        + row.text("problem")));
    }

    private Row server() {
        Row row =
                Row.empty()
                        .put("server", sid)
                        .put("address", address)
                        .put("problem", isGood() ? null : problem);
        row.fields().putAll(report.row("total").fields());
        return row;
    }
}
