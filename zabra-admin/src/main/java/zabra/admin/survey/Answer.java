package zabra.admin.survey;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import zabra.admin.operations.AdminException;
import zabra.json.JsonRecords.Inline;

/**
 * What one server has answered: either a report or a failure.
 *
 * @param address empty if it is not known
 */
public record Answer<R>(
        long sid, String address, Optional<R> report, Optional<AdminException> failure) {

    /** A row and its server, which is null for a client that is connected to none. */
    public record Located<T extends Record>(@Inline T row, @Nullable Long server) {}

    public static <R> Answer<R> of(long sid, String address, R report) {
        return new Answer<>(sid, address, Optional.of(report), Optional.empty());
    }

    public static <R> Answer<R> failed(long sid, String address, AdminException failure) {
        return new Answer<>(sid, address, Optional.empty(), Optional.of(failure));
    }

    public boolean isGood() {
        return report.isPresent();
    }

    /** Empty if there is a report. */
    public String problem() {
        return failure.map(AdminException::getMessage).orElse("");
    }

    public <T> Answer<T> map(Function<R, T> part) {
        return new Answer<>(sid, address, report.map(part), failure);
    }

    /** The reports of the servers that have answered. */
    public static <R> List<R> reports(List<Answer<R>> all) {
        return all.stream().flatMap(each -> each.report.stream()).toList();
    }

    /** The rows of one table from all servers. */
    static <R, T extends Record> Stream<Located<T>> rows(
            List<Answer<R>> all, Function<R, List<T>> table) {
        return all.stream()
                .flatMap(each ->
                        each.report.map(table).orElse(List.of()).stream()
                                .map(row -> new Located<>(row, each.sid)));
    }
}
