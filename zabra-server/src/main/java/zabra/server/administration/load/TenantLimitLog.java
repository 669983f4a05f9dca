package zabra.server.administration.load;

import java.util.List;
import org.slf4j.Logger;
import zabra.peer.tenant.LimitText;
import zabra.peer.tenant.TenantLimits;
import zabra.protocol.Printable;
import zabra.server.run.Loggers;
import zabra.server.telemetry.events.Timeline;

/** Logs the limits of tenants when they change. */
public record TenantLimitLog(TenantLimits limits, Timeline timeline) {

    private static final Logger LOG = Loggers.of(TenantLimitLog.class);

    public void start() {
        limits.onChange(this::log);
        if (limits.current().znodeVersion() >= 0) {
            log();
        }
    }

    private void log() {
        TenantLimits.Version now = limits.current();
        List<String> lines =
                now.limits().stream().map(limit -> LimitText.line(limit.rule())).toList();
        LOG.info("The limits are now: {}", lines.isEmpty() ? "none" : String.join("; ", lines));
        now.problems()
                .forEach(problem -> LOG.warn("{}: {}", LimitText.PATH, Printable.line(problem)));
        // Everybody can see the timeline, so it names no path or identity.
        timeline.add("limits", "Limits in force: " + lines.size());
    }
}
