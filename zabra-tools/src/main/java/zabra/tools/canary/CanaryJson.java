package zabra.tools.canary;

import java.util.Locale;
import zabra.bench.canary.Event;
import zabra.bench.canary.Summary;
import zabra.bench.load.BenchReport;
import zabra.json.JsonObject;
import zabra.json.JsonRecords;

/** The canary's events and summary for programs. The field {@code event} names the kind. */
public final class CanaryJson {
    private CanaryJson() {}

    /** The fields of an event are the components of its record. */
    private record Tagged(String event, @JsonRecords.Inline Record fields) {}

    public static JsonObject of(Event event) {
        String kind = event.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        return JsonRecords.write(new Tagged(kind, (Record) event));
    }

    public static JsonObject of(Summary run) {
        return new JsonObject()
                .put("event", "summary")
                .put("time", run.time())
                .put("durationMillis", run.durationMillis())
                .put("pausedMillis", run.pausedMillis())
                .put("broken", run.isBroken())
                .put("complete", run.gap().isEmpty())
                .put("uncheckedServers", run.uncheckedServers())
                .put("notices", run.disturbances().notices())
                .put("requests", run.requests().sent())
                .put("unanswered", run.requests().unanswered())
                .put("guarantees", run.guarantees().stream().map(JsonRecords::write).toList())
                .put("places", run.places().stream().map(JsonRecords::write).toList())
                .put("writeLatencyMicros", BenchReport.json(run.requests().writes().summary()))
                .put("readLatencyMicros", BenchReport.json(run.requests().reads().summary()))
                .put("lastWrites", run.lastWrites().stream().map(JsonRecords::write).toList());
    }
}
