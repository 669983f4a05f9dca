package zabra.server.administration.load;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import zabra.admin.reports.Reports;
import zabra.admin.review.LimitReview;
import zabra.peer.load.Accounting;
import zabra.peer.load.EndedSessions;
import zabra.peer.load.SlowRequest;
import zabra.peer.tenant.ActiveLimit;
import zabra.peer.tenant.LimitRule;
import zabra.peer.tenant.TenantLimits;
import zabra.server.telemetry.events.Timeline;

/** Makes the reports on events and limits. */
public final class ReportJson {
    /** The length of a table. */
    static final int ROWS = 20;

    private ReportJson() {}

    /** {@code getData} for {@code GET_DATA}. */
    static String name(Enum<?> value) {
        return Pattern.compile("_(.)")
                .matcher(value.name().toLowerCase(Locale.ROOT))
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }

    public static Reports.Events events(Accounting accounting, Timeline timeline) {
        return new Reports.Events(
                accounting.slow().entries().stream().map(ReportJson::slow).toList(),
                accounting.ended().entries().stream().map(ReportJson::ended).toList(),
                timeline.entries());
    }

    private static Reports.Slow slow(SlowRequest slow) {
        return new Reports.Slow(
                Reports.Client.of(slow.client()),
                slow.time(),
                name(slow.op()),
                slow.path(),
                slow.millis(),
                name(slow.stage()),
                slow.stageMillis());
    }

    private static Reports.Ended ended(EndedSessions.Entry ended) {
        Reports.Client client = Reports.Client.of(ended.client());
        return new Reports.Ended(
                client, ended.time(), name(ended.reason()), ended.detail(), ended.lastConnected());
    }

    /**
     * @param exists whether the tree has a znode
     */
    public static Reports.Limits limits(TenantLimits.Version version, Predicate<String> exists) {
        List<Reports.Limit> limits =
                version.limits().stream().map(limit -> limit(limit, exists)).toList();
        return new Reports.Limits(version.znodeVersion(), version.problems(), limits);
    }

    private static Reports.Limit limit(ActiveLimit limit, Predicate<String> exists) {
        LimitRule rule = limit.rule();
        Map<String, Number> max = new LinkedHashMap<>();
        Map<String, Number> used = new LinkedHashMap<>();
        Map<String, Number> exceeded = new LinkedHashMap<>();
        rule.max()
                .forEach((resource, amount) -> {
                    max.put(resource.key(), amount);
                    exceeded.put(resource.key(), limit.exceeded().get(resource));
                    if (!resource.isRate()) {
                        used.put(resource.key(), limit.used().get(resource));
                    }
                });
        return new Reports.Limit(
                rule.name(),
                rule.path(),
                rule.identity(),
                rule.address(),
                rule.perSession(),
                rule.mode(),
                max,
                used,
                exceeded,
                new Reports.LimitEffect(
                        Optional.of(limit.sessions()),
                        Optional.of(limit.passedEarly()),
                        LimitReview.warning(rule, exists)));
    }
}
