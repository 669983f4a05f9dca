package zabra.tools.canary;

import java.util.List;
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
        JsonObject json =
                new JsonObject()
                        .put("event", "summary")
                        .put("result", run.result().toString())
                        .put("time", run.span().time())
                        .put("durationMillis", run.span().durationMillis())
                        .put("pausedMillis", run.span().pausedMillis())
                        .put("resolutionMillis", run.span().resolutionMillis())
                        .put("broken", run.isBroken())
                        .put("complete", run.gaps().isEmpty())
                        .put("proofs", all(run.found().proofs()))
                        .put("gaps", all(run.gaps()))
                        .put("limits", all(run.limits()))
                        .put("uncheckedServers", run.run().uncheckedServers())
                        .put("notices", run.found().notices())
                        .put("requests", run.requests().sent())
                        .put("unanswered", run.requests().unanswered())
                        .put("guarantees", all(run.found().guarantees()))
                        .put("places", all(run.at().present()))
                        .put("products", all(run.products()))
                        .put("periods", run.periods().stream().map(each -> of(each, run)).toList())
                        .put(
                                "writeLatencyMicros",
                                BenchReport.json(run.requests().writes().summary()))
                        .put(
                                "readLatencyMicros",
                                BenchReport.json(run.requests().reads().summary()))
                        .put("lastWrites", all(run.run().lastWrites()));
        run.run()
                .continuedFrom()
                .ifPresent(write -> json.put("continuedFrom", JsonRecords.write(write)));
        return json;
    }

    private static JsonObject of(Summary.Period period, Summary run) {
        JsonObject json =
                new JsonObject()
                        .put("product", period.product())
                        .put("watchedMillis", period.watchedMillis());
        if (!run.at().missesVoters()) {
            json.put("ensemble", JsonRecords.write(period.ensemble()));
        }
        return json.put("application", JsonRecords.write(period.application()))
                .put("expiredSessions", period.expiredSessions())
                .put("broken", period.broken())
                .put("writeLatencyMicros", BenchReport.json(period.writes()));
    }

    private static List<JsonObject> all(List<? extends Record> records) {
        return records.stream().map(JsonRecords::write).toList();
    }
}
