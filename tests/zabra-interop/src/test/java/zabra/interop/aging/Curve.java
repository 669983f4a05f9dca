package zabra.interop.aging;

import java.util.List;

/** The samples of one quantity of one process, oldest first, and the rule for "flat". */
record Curve(String process, Quantity quantity, List<Point> points) {
    static final int POINTS_MIN = 8;

    record Point(long second, long value) {}

    /** The median of a quarter, from 1 to 4. A median ignores single spikes. */
    long level(int quarter) {
        int size = points.size();
        if (size < POINTS_MIN) {
            throw new IllegalStateException(
                    "%d samples are too few to judge; the run needs %d, so make it longer"
                            .formatted(size, POINTS_MIN));
        }
        long[] sorted =
                points.subList(size * (quarter - 1) / 4, size * quarter / 4).stream()
                        .mapToLong(Point::value)
                        .sorted()
                        .toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** How far the last quarter is above the lower of the second and the third. */
    long rise() {
        return level(4) - Math.min(level(2), level(3));
    }

    boolean isFlat() {
        return rise() <= quantity.allowedRise().orElse(Long.MAX_VALUE);
    }

    @Override
    public String toString() {
        return "%-8s %-30s %7d %7d %7d %7d  rise %d%s"
                .formatted(
                        process,
                        quantity.label(),
                        level(1),
                        level(2),
                        level(3),
                        level(4),
                        rise(),
                        isFlat() ? "" : ", allowed " + quantity.allowedRise().orElseThrow());
    }
}
