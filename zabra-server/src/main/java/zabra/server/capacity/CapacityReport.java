package zabra.server.capacity;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import zabra.json.JsonObject;
import zabra.server.status.CapacityWarning;
import zabra.server.status.Metric;

/**
 * One measurement of all limits, in the forms for administrators, for everybody and for metrics.
 */
public final class CapacityReport {
    private static final Comparator<Usage> FULLEST_FIRST =
            Comparator.comparingDouble(Usage::share).reversed();

    private final List<Usage> all;

    CapacityReport(List<Usage> usages) {
        all = usages.stream().sorted(FULLEST_FIRST).toList();
    }

    /** For administrators only, because it names paths and sessions. */
    public JsonObject json() {
        return new JsonObject().put("capacity", firstOfEachKind(Usage.LISTED_MAX).map(Usage::json));
    }

    /** At most one of each kind, the fullest first. */
    public List<CapacityWarning> warnings() {
        return firstOfEachKind(1).filter(Usage::isWarning).map(Usage::withoutSubject).toList();
    }

    /** The largest share of each kind. */
    public List<Metric> metrics() {
        return Stream.of(CapacityKind.values()).map(this::metric).toList();
    }

    private Metric metric(CapacityKind kind) {
        double share = of(kind).findFirst().map(Usage::share).orElse(0.0);
        return new Metric.Keyed(kind.key(), new Metric.Decimal("capacity_used_ratio", share));
    }

    private Stream<Usage> firstOfEachKind(int count) {
        return Stream.of(CapacityKind.values())
                .flatMap(kind -> of(kind).limit(count))
                .sorted(FULLEST_FIRST);
    }

    private Stream<Usage> of(CapacityKind kind) {
        return all.stream().filter(usage -> usage.kind() == kind);
    }
}
