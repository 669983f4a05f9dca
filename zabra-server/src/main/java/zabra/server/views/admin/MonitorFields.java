package zabra.server.views.admin;

import java.util.Map;
import java.util.function.UnaryOperator;
import zabra.server.telemetry.status.Metric;
import zabra.server.telemetry.status.MetricList;

/** Collects the metrics of {@code mntr} as numeric JSON fields, without the name prefix. */
final class MonitorFields implements MetricList.Sink {
    /** The key of such a metric is the name of a child of the root. */
    private static final String BY_NAMESPACE = "_per_namespace";

    private final Map<String, Object> fields;
    private final UnaryOperator<String> shown;

    /**
     * @param shown what the caller may see of a path
     */
    MonitorFields(Map<String, Object> fields, UnaryOperator<String> shown) {
        this.fields = fields;
        this.shown = shown;
    }

    /** To four places, as ZooKeeper shows decimals. */
    static double rounded(double value) {
        return Double.isFinite(value) ? Math.round(value * 10_000) / 10_000.0 : 0;
    }

    @Override
    public void whole(String name, long value) {
        fields.put(name, value);
    }

    @Override
    public void decimal(String name, double value) {
        fields.put(name, rounded(value));
    }

    @Override
    public void metric(Metric metric) {
        if (metric instanceof Metric.Keyed keyed && keyed.name().endsWith(BY_NAMESPACE)) {
            String path = "/" + keyed.key();
            if (!shown.apply(path).equals(path)) {
                return;
            }
        }
        metric.write(this);
    }
}
