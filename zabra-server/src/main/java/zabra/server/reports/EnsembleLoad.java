package zabra.server.reports;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Merges the load reports of all servers. */
public final class EnsembleLoad {
    private EnsembleLoad() {}

    /**
     * Asks for everything that {@code zabra top} shows.
     *
     * @param query the path of the load report, such as {@code /load/now}
     * @param withSubtrees whether to ask for sizes and watches, which takes the servers' tree lock
     */
    public static Row read(ReportSource servers, String query, boolean withSubtrees)
            throws IOException, InterruptedException {
        List<Answer> load = servers.askAll(query);
        List<Answer> events = servers.askAgain(load, "/events");
        List<Answer> limits = servers.askAgain(events, "/limits");
        List<Answer> last = withSubtrees ? servers.askAgain(limits, "/subtrees") : limits;
        Row all =
                Answer.heading(
                        IntStream.range(0, load.size())
                                .mapToObj(i -> last.get(i).isGood() ? load.get(i) : last.get(i))
                                .toList());
        addTraffic(all, load);
        if (withSubtrees) {
            addSubtrees(all, last);
        }
        addEvents(all, events);
        addLimits(all, limits);
        // Older releases have no such report, which does not make the rest incomplete.
        return addCapacity(all, servers.askAgain(last, "/capacity"));
    }

    /** Adds the merged answers to {@code /load/…} to a result. */
    public static Row addTraffic(Row all, List<Answer> load) {
        all.put(
                "seconds",
                load.stream()
                        .mapToDouble(each -> each.report().number("seconds"))
                        .max()
                        .orElseThrow());
        all.put(
                "total",
                load.stream()
                        .map(each -> each.report().row("total"))
                        .reduce(Row.empty(), EnsembleLoad::addRates));
        all.putRows("clients", descending(rows(load, "clients"), "requests"));
        all.putRows(
                "identities",
                descending(
                        merge(load, "identities", "identity", EnsembleLoad::addRates), "requests"));
        for (String table : List.of("paths", "subtrees")) {
            all.putRows(
                    table,
                    descending(merge(load, table, "path", EnsembleLoad::addRates), "requests"));
        }
        return all;
    }

    /** The same for {@code /subtrees}. */
    public static Row addSubtrees(Row all, List<Answer> subtrees) {
        all.putRows(
                "largest",
                descending(merge(subtrees, "largest", "path", (first, _) -> first), "znodes"));
        all.putRows(
                "watched",
                descending(
                        merge(
                                subtrees,
                                "watched",
                                "path",
                                (a, b) ->
                                        a.put(
                                                "watches",
                                                (long)
                                                        (a.number("watches")
                                                                + b.number("watches")))),
                        "watches"));
        return all;
    }

    /** The same for {@code /events}. */
    public static Row addEvents(Row all, List<Answer> events) {
        all.putRows("slow", descending(rows(events, "slow"), "time"));
        all.putRows(
                "ended",
                descending(
                        byKey(rows(events, "ended"), "session", EnsembleLoad::betterInformed),
                        "time"));
        all.putRows("timeline", descending(rows(events, "timeline"), "time"));
        return all;
    }

    /** The same for {@code /limits}: one row for each limit on each server. */
    public static Row addLimits(Row all, List<Answer> limits) {
        return all.putRows(
                        "limits",
                        rows(limits, "limits")
                                .sorted(Comparator.comparing(row -> row.text("name")))
                                .toList())
                .put(
                        "problems",
                        limits.stream()
                                .flatMap(each -> each.report().list("problems").stream())
                                .distinct()
                                .toList());
    }

    /**
     * The same for {@code /capacity}. A fact of the tree appears once, from the server on which it
     * is nearest to its limit.
     */
    public static Row addCapacity(Row all, List<Answer> capacity) {
        Set<List<String>> seen = new HashSet<>();
        return all.putRows(
                        "capacity",
                        descending(rows(capacity, "capacity"), "share").stream()
                                .filter(row ->
                                        !row.is("replicated")
                                                || seen.add(
                                                        List.of(
                                                                row.text("kind"),
                                                                row.text("subject"))))
                                .toList())
                .put(
                        "capacityUnknown",
                        capacity.stream().filter(each -> !each.isGood()).map(Answer::sid).toList());
    }

    static Stream<Row> rows(List<Answer> answers, String table) {
        return answers.stream().flatMap(each -> each.rows(table));
    }

    private static Stream<Row> merge(
            List<Answer> answers, String table, String key, BinaryOperator<Row> combine) {
        return byKey(
                answers.stream().flatMap(each -> each.report().rows(table).stream()), key, combine);
    }

    private static Stream<Row> byKey(Stream<Row> rows, String key, BinaryOperator<Row> combine) {
        return rows
                .collect(
                        Collectors.toMap(
                                row -> row.text(key), row -> row, combine, LinkedHashMap::new))
                .values()
                .stream();
    }

    public static List<Row> descending(Stream<Row> rows, String field) {
        return rows.sorted(Comparator.comparingDouble(row -> -row.number(field))).toList();
    }

    private static Row addRates(Row sum, Row more) {
        for (String rate : List.of("requests", "writes", "bytes")) {
            sum.put(rate, sum.number(rate) + more.number(rate));
        }
        return sum.put("error", Math.hypot(sum.number("error"), more.number("error")));
    }

    /**
     * Every server sees a session end. The one that caused it, or had its client last, knows why.
     */
    private static Row betterInformed(Row first, Row second) {
        return BinaryOperator.maxBy(
                        Comparator.comparing((Row row) -> !row.text("reason").equals("expired"))
                                .thenComparingDouble(row -> row.number("lastConnected")))
                .apply(first, second);
    }
}
