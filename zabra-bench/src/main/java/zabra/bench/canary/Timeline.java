package zabra.bench.canary;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import zabra.bench.load.LatencySummary;

/**
 * A whole run in a fixed number of columns. When they are used up, each two become one. Only the
 * canary's thread uses it.
 */
public final class Timeline {
    /** The row of the broken guarantees. */
    public static final String BROKEN = "broken guarantee";

    /** The row of the canary's own pauses. */
    public static final String PAUSED = "canary paused";

    private static final int COLUMNS_MAX = 720;

    private final Map<String, BitSet> rows = new LinkedHashMap<>();
    private Map<Integer, Histogram> latencies = new TreeMap<>();
    private long columnMicros = 50_000;

    /** Times are microseconds since the start. */
    void mark(String row, long fromMicros, long toMicros) {
        int last = column(toMicros);
        rows.computeIfAbsent(row, _ -> new BitSet()).set(column(Math.max(0, fromMicros)), last + 1);
    }

    void record(long atMicros, long latencyNanos) {
        int column = column(atMicros);
        latencies.computeIfAbsent(column, _ -> new Histogram(1)).recordValue(latencyNanos);
    }

    private int column(long micros) {
        while (micros / columnMicros >= COLUMNS_MAX) {
            columnMicros *= 2;
            rows.replaceAll((_, marks) -> {
                BitSet halved = new BitSet();
                marks.stream().forEach(column -> halved.set(column / 2));
                return halved;
            });
            Map<Integer, Histogram> halved = new TreeMap<>();
            latencies.forEach((column, each) ->
                    halved.computeIfAbsent(column / 2, _ -> new Histogram(1)).add(each));
            latencies = halved;
        }
        return (int) (micros / columnMicros);
    }

    public long columnMicros() {
        return columnMicros;
    }

    /** The columns with an outage of this place, or with a mark of this row. */
    public BitSet marks(String row) {
        return rows.getOrDefault(row, new BitSet());
    }

    /** The latency of the writes in each column that has any. */
    public Map<Integer, LatencySummary> latencies() {
        Map<Integer, LatencySummary> summaries = new TreeMap<>();
        latencies.forEach((column, each) -> summaries.put(column, LatencySummary.of(each)));
        return summaries;
    }
}
