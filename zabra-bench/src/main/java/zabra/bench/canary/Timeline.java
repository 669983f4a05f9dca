package zabra.bench.canary;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * All runs in a fixed number of columns. When they are used up, each two become one. Only the
 * canary's thread uses it.
 */
public final class Timeline {
    /** The row of the broken guarantees. */
    public static final String BROKEN = "broken guarantee";

    /** The row of the times in which the canary did not run. */
    public static final String PAUSED = "canary paused";

    static final int COLUMNS_MAX = 720;
    static final long FIRST_COLUMN_MICROS = 50_000;

    /** Unlike a median, the sum of the logarithms stays exact when two columns become one. */
    private record Writes(long count, double logSum, long maxMicros) {
        static final Writes NONE = new Writes(0, 0, 0);

        static Writes of(long count, long typicalMicros, long maxMicros) {
            return new Writes(
                    count, count * StrictMath.log((double) Math.max(1, typicalMicros)), maxMicros);
        }

        Writes plus(Writes other) {
            return new Writes(
                    count + other.count,
                    logSum + other.logSum,
                    Math.max(maxMicros, other.maxMicros));
        }

        History.Column stored() {
            long typical = count == 0 ? 0 : Math.round(StrictMath.exp(logSum / count));
            return new History.Column(count, typical, maxMicros);
        }
    }

    private final Map<String, long[]> rows = new LinkedHashMap<>();
    private final List<Writes> latencies = new ArrayList<>();
    private long columnMicros;

    Timeline(History.Columns past) {
        columnMicros = past.columnMicros();
        for (History.Row row : past.rows()) {
            long[] millis = row.millis().stream().mapToLong(Long::longValue).toArray();
            rows.put(row.name(), Arrays.copyOf(millis, COLUMNS_MAX));
        }
        for (History.Column each : past.latencies()) {
            latencies.add(Writes.of(each.writes(), each.typicalMicros(), each.maxMicros()));
        }
    }

    /** Times are microseconds since the first start. */
    void mark(String row, long fromMicros, long toMicros) {
        int last = column(toMicros);
        long millis = Math.max(1, (toMicros - fromMicros) / 1_000);
        long[] longest = rows.computeIfAbsent(row, _ -> new long[COLUMNS_MAX]);
        for (int column = column(Math.max(0, fromMicros)); column <= last; column++) {
            longest[column] = Math.max(longest[column], millis);
        }
    }

    void record(long atMicros, long latencyMicros) {
        int column = column(atMicros);
        while (latencies.size() <= column) {
            latencies.add(Writes.NONE);
        }
        latencies.set(
                column, latencies.get(column).plus(Writes.of(1, latencyMicros, latencyMicros)));
    }

    private int column(long micros) {
        while (micros / columnMicros >= COLUMNS_MAX) {
            halve();
        }
        return (int) (micros / columnMicros);
    }

    private void halve() {
        columnMicros *= 2;
        rows.replaceAll((_, longest) -> {
            long[] halved = new long[COLUMNS_MAX];
            for (int i = 0; i < COLUMNS_MAX; i++) {
                halved[i / 2] = Math.max(halved[i / 2], longest[i]);
            }
            return halved;
        });
        List<Writes> before = List.copyOf(latencies);
        latencies.clear();
        for (int i = 0; i < before.size(); i += 2) {
            latencies.add(
                    before.get(i).plus(i + 1 < before.size() ? before.get(i + 1) : Writes.NONE));
        }
    }

    /** Leaves out the rows of the places that the canary has forgotten. */
    History.Columns stored(Predicate<String> isPlace) {
        return new History.Columns(
                columnMicros,
                rows.keySet().stream()
                        .filter(isPlace.or(BROKEN::equals).or(PAUSED::equals))
                        .map(this::stored)
                        .toList(),
                latencies.stream().map(Writes::stored).toList());
    }

    private History.Row stored(String row) {
        return new History.Row(
                row, Arrays.stream(rows.getOrDefault(row, new long[0])).boxed().toList());
    }
}
