package zabra.server.views.words;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import zabra.server.telemetry.status.Metric;
import zabra.server.telemetry.status.MetricList;
import zabra.server.telemetry.status.ServerStatus;
import zabra.server.telemetry.status.ServerVersion;

/**
 * Formats {@code mntr}: one {@code zk_key TAB value} per line. Integers get no decimals, because
 * many parsers need that. Some stop at a malformed line.
 */
public final class MonitorReport implements MetricList.Sink {
    private final StringBuilder out = new StringBuilder(8000);

    private final Set<List<String>> keys = new HashSet<>();

    /**
     * Metrics of znodes like {@code /a b}, which must not get the name of those of {@code /a_b}.
     */
    private final List<Metric.Keyed> renamed = new ArrayList<>();

    private MonitorReport() {}

    public static String mntr(ServerStatus status) {
        MonitorReport report = new MonitorReport();
        report.line("version", ServerVersion.CURRENT.asReference());
        report.line("server_state", status.mode());
        status.member().ifPresent(member -> report.line("peer_state", member.peerState()));
        MetricList.write(status, report);
        report.renamed.forEach(report::keyed);
        return report.out.toString();
    }

    @Override
    public void metric(Metric metric) {
        switch (metric) {
            case Metric.Keyed keyed when keyed.plainKey().equals(keyed.key()) -> keyed(keyed);
            case Metric.Keyed keyed -> renamed.add(keyed);
            default -> metric.write(this);
        }
    }

    private void keyed(Metric.Keyed metric) {
        String key = metric.plainKey();
        for (int i = 2; !keys.add(List.of(key, metric.name())); i++) {
            key = metric.plainKey() + "_" + i;
        }
        new Metric.Keyed(key, metric.metric()).write(this);
    }

    @Override
    public void whole(String key, long value) {
        line(key, Long.toString(value));
    }

    @Override
    public void decimal(String key, double value) {
        line(key, ServerReport.decimal(value));
    }

    private void line(String key, String value) {
        out.append("zk_").append(key).append('\t').append(value).append('\n');
    }
}
