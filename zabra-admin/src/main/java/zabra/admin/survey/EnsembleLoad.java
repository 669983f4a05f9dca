package zabra.admin.survey;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import zabra.admin.operations.Operations;
import zabra.admin.reports.LoadQuery;
import zabra.admin.reports.Reports;
import zabra.admin.reports.Reports.Ended;
import zabra.admin.reports.Reports.IdentityLoad;
import zabra.admin.reports.Reports.Load;
import zabra.admin.reports.Reports.PathLoad;
import zabra.admin.reports.Reports.Rates;
import zabra.admin.reports.Reports.Size;
import zabra.admin.reports.Reports.Sizes;
import zabra.admin.reports.Reports.Watches;
import zabra.admin.reports.TimelineEntry;
import zabra.admin.survey.Answer.Located;
import zabra.json.JsonRecords.Inline;

/** The merged {@link Reports} of all servers. The names of the components appear in JSON. */
public record EnsembleLoad(
        @Inline Traffic traffic,
        @Inline Sizes sizes,
        @Inline Events events,
        @Inline Limits limits,
        @Inline Capacity capacity) {
    public record Traffic(
            double seconds,
            Rates total,
            List<Located<Reports.ClientLoad>> clients,
            List<IdentityLoad> identities,
            List<PathLoad> paths,
            List<PathLoad> subtrees) {}

    public record Events(
            List<Located<Reports.Slow>> slow,
            List<Located<Ended>> ended,
            List<Located<TimelineEntry>> timeline) {}

    public record Limits(List<Located<Reports.Limit>> limits, List<String> problems) {}

    public record Capacity(List<Located<Reports.Usage>> capacity, List<Long> capacityUnknown) {}

    /**
     * Asks for everything that {@code zabra top} shows.
     *
     * @param withSubtrees whether to ask for sizes and watches, which takes the servers' tree lock
     */
    public static Result<EnsembleLoad> read(
            ReportSource servers, LoadQuery query, boolean withSubtrees) throws IOException {
        var load = servers.askAll(Operations.LOAD.with(query));
        var events = servers.askAgain(load, Operations.EVENTS.call());
        var limits = servers.askAgain(events, Operations.LIMITS.call());
        List<Answer<Sizes>> last =
                withSubtrees
                        ? servers.askAgain(limits, Operations.SUBTREES.call())
                        : limits.stream()
                                .map(each -> each.map(_ -> new Sizes(List.of(), List.of())))
                                .toList();
        var capacity = servers.askAgain(last, Operations.CAPACITY.call());
        return Result.of(
                IntStream.range(0, load.size())
                        .<Answer<?>>mapToObj(
                                i -> capacity.get(i).isGood() ? load.get(i) : capacity.get(i))
                        .toList(),
                new EnsembleLoad(
                        traffic(load),
                        sizes(last),
                        events(events),
                        limits(limits),
                        capacity(capacity)));
    }

    public static Traffic traffic(List<Answer<Load>> answers) {
        List<Load> all = Answer.reports(answers);
        Stream<IdentityLoad> identities =
                merge(
                        all.stream().flatMap(each -> each.identities().stream()),
                        IdentityLoad::identity,
                        (a, b) -> new IdentityLoad(a.identity(), a.rates().plus(b.rates())));
        var clients = Answer.rows(answers, Load::clients);
        return new Traffic(
                all.stream().mapToDouble(Load::seconds).max().orElse(0),
                all.stream().map(Load::total).reduce(new Rates(0, 0, 0, 0), Rates::plus),
                descending(clients, each -> each.row().rates().requests()),
                descending(identities, each -> each.rates().requests()),
                paths(all.stream().flatMap(each -> each.paths().stream())),
                paths(all.stream().flatMap(each -> each.subtrees().stream())));
    }

    private static List<PathLoad> paths(Stream<PathLoad> rows) {
        BinaryOperator<PathLoad> add = (a, b) -> new PathLoad(a.path(), a.rates().plus(b.rates()));
        return descending(merge(rows, PathLoad::path, add), each -> each.rates().requests());
    }

    /** All servers have the same znodes, but each has its own watches. */
    public static Sizes sizes(List<Answer<Sizes>> answers) {
        Stream<Size> sizes = Answer.rows(answers, Sizes::largest).map(Located::row);
        Stream<Watches> watches = Answer.rows(answers, Sizes::watched).map(Located::row);
        BinaryOperator<Watches> add = (a, b) -> new Watches(a.path(), a.watches() + b.watches());
        return new Sizes(
                descending(merge(sizes, Size::path, (first, _) -> first), Size::znodes),
                descending(merge(watches, Watches::path, add), Watches::watches));
    }

    /** All servers see a session end. The one that caused it, or had its client last, knows why. */
    public static Events events(List<Answer<Reports.Events>> answers) {
        var slow = Answer.rows(answers, Reports.Events::slow);
        var ended = Answer.rows(answers, Reports.Events::ended);
        var timeline = Answer.rows(answers, Reports.Events::timeline);
        Comparator<Located<Ended>> knowledge =
                Comparator.comparing((Located<Ended> end) -> !end.row().reason().equals("expired"))
                        .thenComparingLong(end -> end.row().lastConnected());
        ended = merge(ended, end -> end.row().client().session(), BinaryOperator.maxBy(knowledge));
        return new Events(
                descending(slow, each -> each.row().time()),
                descending(ended, each -> each.row().time()),
                descending(timeline, each -> each.row().time()));
    }

    /** One row for each limit on each server. */
    public static Limits limits(List<Answer<Reports.Limits>> answers) {
        return new Limits(
                Answer.rows(answers, Reports.Limits::limits)
                        .sorted(Comparator.comparing(each -> each.row().name()))
                        .toList(),
                Answer.reports(answers).stream()
                        .flatMap(each ->
                                Stream.concat(
                                        each.problems().stream(),
                                        each.limits().stream()
                                                .flatMap(limit ->
                                                        limit.effect().warning().stream())))
                        .distinct()
                        .toList());
    }

    /** A fact of the tree appears once, from the server on which it is nearest to its limit. */
    public static Capacity capacity(List<Answer<Reports.Capacity>> answers) {
        var all = Answer.rows(answers, Reports.Capacity::capacity);
        Set<List<String>> seen = new HashSet<>();
        return new Capacity(
                descending(all, each -> each.row().share()).stream()
                        .filter(each -> !each.row().replicated() || seen.add(fact(each.row())))
                        .toList(),
                answers.stream().filter(each -> !each.isGood()).map(Answer::sid).toList());
    }

    private static List<String> fact(Reports.Usage usage) {
        return List.of(usage.kind(), usage.subject().orElse(""));
    }

    private static <T> Stream<T> merge(
            Stream<T> rows, Function<T, String> key, BinaryOperator<T> combine) {
        return rows
                .collect(Collectors.toMap(key, row -> row, combine, LinkedHashMap::new))
                .values()
                .stream();
    }

    public static <T> List<T> descending(Stream<T> rows, ToDoubleFunction<T> amount) {
        return rows.sorted(Comparator.comparingDouble(amount).reversed()).toList();
    }
}
