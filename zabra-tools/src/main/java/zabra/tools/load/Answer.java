package zabra.tools.load;

import java.util.List;
import java.util.stream.Stream;

/**
 * What one server has answered.
 *
 * @param session null if its address is not known
 * @param problem empty if there is a report
 */
record Answer(long sid, ServerSession session, Row report, String problem) {
    boolean isGood() {
        return problem.isEmpty();
    }

    /** A table of the report, with the server in each row. */
    Stream<Row> rows(String name) {
        return report.rows(name).stream().map(row -> row.put("server", sid));
    }

    /** The start of a result: which servers are in it. */
    static Row heading(List<Answer> all) {
        return Row.empty()
                .put("complete", all.stream().allMatch(Answer::isGood))
                .putRows("servers", all.stream().map(Answer::server).toList());
    }

    private Row server() {
        Row row =
                Row.empty()
                        .put("server", sid)
                        .put("address", session == null ? "" : session.address())
                        .put("problem", isGood() ? null : problem);
        row.fields().putAll(report.row("total").fields());
        return row;
    }
}
