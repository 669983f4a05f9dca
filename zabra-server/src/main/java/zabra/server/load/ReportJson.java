package zabra.server.load;

import java.util.Locale;
import java.util.regex.Pattern;
import zabra.json.JsonObject;
import zabra.peer.load.Accounting;
import zabra.peer.load.ClientInfo;
import zabra.peer.load.EndedSessions;
import zabra.peer.load.SlowRequest;
import zabra.peer.tenant.ActiveLimit;
import zabra.peer.tenant.LimitRule;
import zabra.peer.tenant.TenantLimits;
import zabra.server.events.Timeline;

/** The JSON of clients, events and limits. */
final class ReportJson {
    /** The length of a table. */
    static final int ROWS = 20;

    private ReportJson() {}

    static JsonObject client(ClientInfo client) {
        JsonObject json =
                new JsonObject()
                        .put("session", "0x" + Long.toHexString(client.sessionId()))
                        .put("address", client.address())
                        .put("identities", client.identities());
        return client.limitedBy() == null ? json : json.put("limitedBy", client.limitedBy());
    }

    /** {@code getData} for {@code GET_DATA}. */
    static String name(Enum<?> value) {
        return Pattern.compile("_(.)")
                .matcher(value.name().toLowerCase(Locale.ROOT))
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }

    static JsonObject events(Accounting accounting, Timeline timeline) {
        return new JsonObject()
                .put("slow", accounting.slow().entries().stream().map(ReportJson::slow))
                .put("ended", accounting.ended().entries().stream().map(ReportJson::ended))
                .put("timeline", timeline.entries().stream().map(Timeline.Entry::json));
    }

    private static JsonObject slow(SlowRequest slow) {
        return client(slow.client())
                .put("time", slow.time())
                .put("operation", name(slow.op()))
                .put("path", slow.path())
                .put("millis", slow.millis())
                .put("stage", name(slow.stage()))
                .put("stageMillis", slow.stageMillis());
    }

    private static JsonObject ended(EndedSessions.Entry ended) {
        return client(ended.client())
                .put("time", ended.time())
                .put("reason", name(ended.reason()))
                .put("detail", ended.detail())
                .put("lastConnected", ended.lastConnected());
    }

    static JsonObject limits(TenantLimits.Version version) {
        return new JsonObject()
                .put("version", version.znodeVersion())
                .put("problems", version.problems())
                .put("limits", version.limits().stream().map(ReportJson::limit));
    }

    private static JsonObject limit(ActiveLimit limit) {
        LimitRule rule = limit.rule();
        JsonObject max = new JsonObject();
        JsonObject used = new JsonObject();
        JsonObject exceeded = new JsonObject();
        rule.max()
                .forEach((resource, amount) -> {
                    max.put(resource.key(), amount);
                    exceeded.put(resource.key(), limit.exceeded().get(resource));
                    if (!resource.isRate()) {
                        used.put(resource.key(), limit.used().get(resource));
                    }
                });
        return new JsonObject()
                .put("name", rule.name())
                .put("path", rule.path())
                .put("identity", rule.identity())
                .put("address", rule.address())
                .put("perSession", rule.perSession())
                .put("mode", rule.mode())
                .put("max", max)
                .put("used", used)
                .put("exceeded", exceeded);
    }
}
