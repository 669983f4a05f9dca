package zabra.server.load;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import zabra.json.JsonObject;
import zabra.peer.load.Sample;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;

/** Sums samples up to the tables of the busiest clients, identities, paths and subtrees. */
record LoadReport(List<Sample> samples, double seconds) {
    /** A session, or the new sessions of one host and certificate. */
    private record Source(long sessionId, String host, List<String> identities) {
        static Source of(Sample sample) {
            long id = sample.client().sessionId();
            return id == 0
                    ? new Source(0, sample.client().address(), sample.client().identities())
                    : new Source(id, "", List.of());
        }
    }

    JsonObject json() {
        Rate total = new Rate();
        samples.forEach(total::add);
        return new JsonObject()
                .put("seconds", seconds)
                .put("total", total.addTo(new JsonObject(), seconds))
                .put("clients", table(sample -> List.of(Source.of(sample)), this::client))
                .put(
                        "identities",
                        table(
                                sample -> sample.client().identities(),
                                name -> new JsonObject().put("identity", name)))
                .put(
                        "paths",
                        table(
                                sample ->
                                        sample.path().isEmpty()
                                                ? List.of()
                                                : List.of(sample.path()),
                                LoadReport::path))
                .put("subtrees", table(sample -> Subtrees.above(sample.path()), LoadReport::path));
    }

    private static JsonObject path(String path) {
        return new JsonObject().put("path", path);
    }

    /** The busiest keys by requests, and those by bytes. */
    private <K> List<JsonObject> table(
            Function<Sample, List<K>> keys, Function<K, JsonObject> row) {
        Map<K, Rate> rates = group(samples, keys);
        Comparator<K> byRequests = Comparator.comparingDouble(key -> -rates.get(key).requests());
        Comparator<K> byBytes = Comparator.comparingDouble(key -> -rates.get(key).bytes());
        return Stream.of(byRequests, byBytes)
                .flatMap(order -> rates.keySet().stream().sorted(order).limit(ReportJson.ROWS))
                .distinct()
                .sorted(byRequests)
                .map(key -> rates.get(key).addTo(row.apply(key), seconds))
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
    private JsonObject client(Source source) {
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
        return ReportJson.client(own.getLast().client())
                .put("path", path)
                .put("operation", ReportJson.name(op));
    }
}
