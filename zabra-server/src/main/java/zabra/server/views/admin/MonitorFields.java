package zabra.server.views.admin;

import java.util.Map;
import zabra.server.telemetry.status.Metric;
import zabra.server.telemetry.status.MetricList;

/** Collects the metrics of {@code mntr} as numeric JSON fields, without the name prefix. */
final class MonitorFields implements MetricList.Sink {
    private final Map<String, Object> fields;

    MonitorFields(Map<String, Object> fields) {
        this.fields = fields;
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
        metric.write(this);
    }
}
