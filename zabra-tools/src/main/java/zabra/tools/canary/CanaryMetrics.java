package zabra.tools.canary;

import java.util.List;
import java.util.function.Function;
import zabra.bench.canary.Summary;
import zabra.bench.canary.Summary.Checked;
import zabra.bench.canary.Summary.Place;

/** A summary in the text format of Prometheus. */
public final class CanaryMetrics {
    private final StringBuilder out = new StringBuilder();
    private final Summary run;
    private String name = "";

    private CanaryMetrics(Summary run) {
        this.run = run;
    }

    public static String text(Summary run) {
        return new CanaryMetrics(run).write();
    }

    private String write() {
        byGuarantee("checks_total", "Checks of a guarantee.", Checked::checks);
        byGuarantee("broken_total", "Proofs that a guarantee was broken.", Checked::broken);
        declare("incomplete", "1 if a check could not happen.", "gauge");
        sample("", run.gaps().isEmpty() ? 0 : 1);
        declare("up", "1 unless there is an outage.", "gauge");
        run.at()
                .present()
                .forEach(each -> sample(label("place", each.place()), each.takesWrites() ? 1 : 0));
        byPlace("writes_total", "Acknowledged writes.", Place::writes);
        byPlace("outages_total", "Times without writes.", Place::outages);
        byPlace("outage_seconds_total", "Time without writes.", each -> each.outageMillis() / 1e3);
        byPlace("disconnections_total", "Lost connections.", Place::disconnections);
        byPlace("expired_sessions_total", "Expired sessions.", Place::expiredSessions);
        single("requests_total", "Requests.", run.requests().sent());
        single(
                "unanswered_total",
                "Requests with an unknown outcome.",
                run.requests().unanswered());
        single("notices_total", "Refused requests, and changes by others.", run.found().notices());
        single(
                "paused_seconds_total",
                "Pauses and stops of the canary.",
                run.span().pausedMillis() / 1e3);
        histogram("write_seconds", "Latency of writes.", run.requests().writes());
        histogram("read_seconds", "Latency of reads.", run.requests().reads());
        return out.toString();
    }

    private void declare(String suffix, String help, String type) {
        name = "canary_" + suffix;
        out.append("# HELP %s %s\n# TYPE %s %s\n".formatted(name, help, name, type));
    }

    private void sample(String rest, Number value) {
        out.append(name).append(rest).append(' ').append(value).append('\n');
    }

    private static String label(String label, Object value) {
        String text = value.toString().replaceAll("[\\\\\"]", "\\\\$0").replace("\n", "\\n");
        return "{" + label + "=\"" + text + "\"}";
    }

    private void single(String suffix, String help, Number value) {
        declare(suffix, help, "counter");
        sample("", value);
    }

    private void byGuarantee(String suffix, String help, Function<Checked, Number> value) {
        declare(suffix, help, "counter");
        run.found()
                .guarantees()
                .forEach(each -> sample(label("guarantee", each.guarantee()), value.apply(each)));
    }

    private void byPlace(String suffix, String help, Function<Place, Number> value) {
        declare(suffix, help, "counter");
        run.at().present().forEach(each -> sample(label("place", each.place()), value.apply(each)));
    }

    private void histogram(String suffix, String help, Summary.Latency latency) {
        declare(suffix, help, "histogram");
        List<Long> bounds = Summary.Latency.BOUNDS_MILLIS;
        long count = latency.summary().operations();
        for (int i = 0; i < bounds.size(); i++) {
            sample("_bucket" + label("le", bounds.get(i) / 1e3), latency.atMost().get(i));
        }
        sample("_bucket" + label("le", "+Inf"), count);
        sample("_sum", count * latency.summary().meanMicros() / 1e6);
        sample("_count", count);
    }
}
