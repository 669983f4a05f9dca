package zabra.server.selfcheck.capacity;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import zabra.admin.reports.Reports;
import zabra.server.telemetry.status.CapacityWarning;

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
    public Reports.Capacity table() {
        return new Reports.Capacity(
                firstOfEachKind(CapacityKind::listedMax).map(Usage::row).toList());
    }

    /** At most one of each kind, the fullest first. */
    public List<CapacityWarning> warnings() {
        return firstOfEachKind(_ -> 1).filter(Usage::isWarning).map(Usage::forAll).toList();
    }

    /** The {@link #warnings} as rows of the table, for everybody. */
    public List<Reports.Usage> warningRows() {
        return warnings().stream().map(CapacityReport::row).toList();
    }

    private static Reports.Usage row(CapacityWarning warning) {
        return new Reports.Usage(
                warning.kind(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                warning.share(),
                true,
                warning.message(),
                warning.advice(),
                warning.replicated());
    }

    /** The largest share of each kind. */
    public Map<String, Double> shares() {
        Map<String, Double> shares = new LinkedHashMap<>();
        for (CapacityKind kind : CapacityKind.values()) {
            shares.put(kind.key(), of(kind).findFirst().map(Usage::share).orElse(0.0));
        }
        return shares;
    }

    private Stream<Usage> firstOfEachKind(ToIntFunction<CapacityKind> count) {
        return Stream.of(CapacityKind.values())
                .flatMap(kind -> of(kind).limit(count.applyAsInt(kind)))
                .sorted(FULLEST_FIRST);
    }

    private Stream<Usage> of(CapacityKind kind) {
        return all.stream().filter(usage -> usage.kind() == kind);
    }
}
