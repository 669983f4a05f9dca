package zabra.bench.canary;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a canary has seen in all its runs, in bounded space. The state file stores these records, so
 * the names of their components must stay.
 *
 * @param places the ensemble, the application and the servers, also under earlier names
 * @param voters how many voters the ensemble had; 0 if that is unknown
 */
public record History(
        Span span,
        Traffic traffic,
        Found found,
        List<Summary.Place> places,
        int voters,
        Products products,
        Columns timeline) {

    /**
     * @param time of the first start, in milliseconds since 1970
     * @param durationMillis since then; 0 before the first run
     * @param pausedMillis the part of the duration in which the canary did not run
     * @param resolutionMillis the canary has reported every outage of the ensemble of this length
     */
    public record Span(long time, long durationMillis, long pausedMillis, long resolutionMillis) {}

    /** The latencies have the form of {@link Latencies#encode}. */
    public record Traffic(long requests, long unanswered, String writes, String reads) {
        public Traffic {
            Latencies.decode(writes);
            Latencies.decode(reads);
        }
    }

    /**
     * @param proofs the first one for each broken guarantee
     * @param gaps the first notice for each gap
     * @param seeksPredecessor whether the {@link Predecessors} are still unknown
     */
    public record Found(
            List<Summary.Checked> guarantees,
            List<Event.Broken> proofs,
            List<Event.Notice> gaps,
            long notices,
            boolean seeksPredecessor) {}

    /**
     * @param servers what each server has last said that it runs
     * @param changes the oldest first. The last one names the present period
     */
    public record Products(List<Running> servers, List<Change> changes, List<Stored> periods) {}

    /** The product and version of one server. */
    public record Running(String server, String product) {}

    /** From so long after the first start, the servers ran this product. */
    public record Change(long atMillis, String product) {}

    /** A {@link Summary.Period}, with all its latencies. */
    public record Stored(
            String product,
            long watchedMillis,
            Downtime ensemble,
            Downtime application,
            long expiredSessions,
            long broken,
            String writes) {
        public Stored {
            Latencies.decode(writes);
        }
    }

    /** The {@link Timeline}. */
    public record Columns(long columnMicros, List<Row> rows, List<Column> latencies) {
        public Columns {
            if (columnMicros <= 0
                    || latencies.size() > Timeline.COLUMNS_MAX
                    || rows.stream().anyMatch(row -> row.millis().size() > Timeline.COLUMNS_MAX)) {
                throw new IllegalArgumentException("the columns of the timeline are invalid");
            }
        }
    }

    /** For each column, the whole length of the longest mark that touches it, or 0. */
    public record Row(String name, List<Long> millis) {}

    /** The latency of the writes in one column. {@code typical} is the geometric mean. */
    public record Column(long writes, long typicalMicros, long maxMicros) {}

    /** The history before the first run. */
    public static History empty(boolean seeksPredecessor) {
        return new History(
                new Span(0, 0, 0, 0),
                new Traffic(0, 0, "", ""),
                new Found(List.of(), List.of(), List.of(), 0, seeksPredecessor),
                List.of(),
                0,
                new Products(List.of(), List.of(), List.of()),
                new Columns(Timeline.FIRST_COLUMN_MICROS, List.of(), List.of()));
    }

    /** With one more thing that the canary cannot check, unless that gap is known. */
    public History with(Event.Notice gap) {
        if (found.gaps().stream().anyMatch(known -> known.gap() == gap.gap())) {
            return this;
        }
        Found more =
                new Found(
                        found.guarantees(),
                        found.proofs(),
                        Stream.concat(found.gaps().stream(), Stream.of(gap)).toList(),
                        found.notices() + 1,
                        found.seeksPredecessor());
        return new History(span, traffic, more, places, voters, products, timeline);
    }

    /** Whether a run has added to this history. */
    public boolean hasBegun() {
        return span.durationMillis() > 0;
    }
}
