package zabra.admin.survey;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import zabra.admin.reports.Reports;
import zabra.json.JsonRecords.Inline;
import zabra.protocol.Printable;

/** A merged report, and which servers have contributed to it. */
public record Result<T extends Record>(boolean complete, List<Server> servers, @Inline T report) {
    /** {@code problem} is null if the server has answered. Only a load report has rates. */
    public record Server(
            long server,
            String address,
            @Nullable String problem,
            @Inline Optional<Reports.Rates> rates) {}

    public static <T extends Record> Result<T> of(List<? extends Answer<?>> all, T report) {
        return new Result<>(
                all.stream().allMatch(Answer::isGood),
                all.stream().map(Result::server).toList(),
                report);
    }

    public static Server server(Answer<?> answer) {
        String problem = answer.isGood() ? null : answer.problem();
        return new Server(
                answer.sid(),
                answer.address(),
                problem,
                answer.report()
                        .map(each -> each instanceof Reports.Load load ? load.total() : null));
    }

    /** One line for each server that has not answered. */
    public static Stream<String> missing(Stream<Server> servers) {
        return servers.filter(each -> each.problem != null)
                .map(each -> "server " + each.server + " is not included: " + each.problem)
                .map(Printable::line);
    }
}
