package zabra.server.administration.load;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import zabra.admin.reports.LoadQuery;
import zabra.admin.reports.Reports;
import zabra.admin.reports.SessionQuery;
import zabra.peer.access.TypedIdentity;
import zabra.peer.load.Accounting;
import zabra.peer.load.Sample;
import zabra.peer.load.SampleWindow;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;

/** Sums samples up to the tables of the busiest clients, identities, paths and subtrees. */
public record LoadReport(List<Sample> samples, double seconds) {
    /** A session, or the new sessions of one host and certificate. */
    private record Source(long sessionId, String host, List<String> identities) {
        static Source of(Sample sample) {
            long id = sample.client().sessionId();
            return id == 0
                    ? new Source(0, sample.client().address(), sample.client().identities())
                    : new Source(id, "", List.of());
        }
    }

    Reports.Load report() {
        Rate total = new Rate();
        samples.forEach(total::add);
        return new Reports.Load(
                seconds,
                total.perSecond(seconds),
                table(sample -> List.of(Source.of(sample)), this::client),
                table(sample -> sample.client().identities(), Reports.IdentityLoad::new),
                table(
                        sample -> sample.path().isEmpty() ? List.of() : List.of(sample.path()),
                        Reports.PathLoad::new),
                table(sample -> Subtrees.above(sample.path()), Reports.PathLoad::new));
    }

    /** The busiest keys by requests, and those by bytes. */
    private <K, T> List<T> table(
            Function<Sample, List<K>> keys, BiFunction<K, Reports.Rates, T> row) {
        Map<K, Rate> rates = group(samples, keys);
        Comparator<K> byRequests = Comparator.comparingDouble(key -> -rates.get(key).requests());
        Comparator<K> byBytes = Comparator.comparingDouble(key -> -rates.get(key).bytes());
        return Stream.of(byRequests, byBytes)
                .flatMap(order -> rates.keySet().stream().sorted(order).limit(ReportJson.ROWS))
                .distinct()
                .sorted(byRequests)
                .map(key -> row.apply(key, rates.get(key).perSecond(seconds)))
                .toList();
    }

    private static <K> Map<K, Rate> group(List<Sample> samples, Function<Sample, List<K>> keys) {
        Map<K, Rate> rates = new LinkedHashMap<>();
        for (Sample sample : samples) {
            keys.apply(sample)
                    .forEach(key -> rates.computeIfAbsent(key, _ -> new Rate()).add(sample));
        }
        return rates;
    }

    /** Its path is the deepest one that has more than half of its requests at or below it. */
    private Reports.ClientLoad client(Source source, Reports.Rates rates) {
        List<Sample> own =
                samples.stream().filter(sample -> Source.of(sample).equals(source)).toList();
        double all = own.stream().mapToDouble(sample -> sample.weight() * sample.requests()).sum();
        String path =
                group(own, sample -> Subtrees.around(sample.path())).entrySet().stream()
                        .filter(each -> each.getValue().requests() > all / 2)
                        .map(Map.Entry::getKey)
                        .max(Comparator.comparingInt(String::length))
                        .orElse(Paths.ROOT);
        Map<OpCode, Rate> operations =
                group(
                        own,
                        sample ->
                                path.equals(Paths.ROOT) || Paths.isIn(sample.path(), path)
                                        ? List.of(sample.op())
                                        : List.of());
        OpCode op =
                Collections.max(
                        operations.keySet(),
                        Comparator.comparingDouble(each -> operations.get(each).requests()));
        Reports.Client client = Reports.Client.of(own.getLast().client());
        return new Reports.ClientLoad(client, path, ReportJson.name(op), rates);
    }

    /** The report on the requests that a query selects. */
    public static Reports.Load of(Accounting accounting, LoadQuery query, long nowMillis) {
        SampleWindow window = query.recent() ? accounting.recent() : accounting.now();
        return new LoadReport(
                        window.samples(nowMillis).stream().filter(filter(query)).toList(),
                        window.seconds(nowMillis))
                .report();
    }

    private static Predicate<Sample> filter(LoadQuery query) {
        return switch (query.filter()) {
            case NONE -> _ -> true;
            case SESSION -> {
                long id = SessionQuery.id(query.value());
                yield sample -> sample.client().sessionId() == id;
            }
            case IDENTITY -> {
                TypedIdentity identity = TypedIdentity.stored(query.value());
                yield sample -> sample.client().identities().stream().anyMatch(identity::covers);
            }
            case PATH -> sample -> Paths.isIn(sample.path(), query.value());
        };
    }
}
