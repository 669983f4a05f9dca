package zabra.server.reports;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import zabra.json.JsonRecords;
import zabra.json.JsonRecords.Inline;

/**
 * What one server has answered.
 *
 * @param address empty if it is not known
 * @param json null if there is no report
 * @param problem empty if there is a report
 */
public record Answer(long sid, String address, Object json, String problem) {
    /** A row and its server, which is null for a client that is connected to none. */
    public record Located<T extends Record>(@Inline T row, Long server) {}

    public boolean isGood() {
        return problem.isEmpty();
    }

    /** The answer as one of the {@link Reports}. Without an answer, that report is empty. */
    public <R extends Record> R as(Class<R> report) {
        return JsonRecords.read(report, json);
    }

    /** The rows of one table from all servers. */
    static <R extends Record, T extends Record> Stream<Located<T>> rows(
            List<Answer> all, Class<R> report, Function<R, List<T>> table) {
        return all.stream()
                .flatMap(each ->
                        table.apply(each.as(report)).stream()
                                .map(row -> new Located<>(row, each.sid)));
    }
}
