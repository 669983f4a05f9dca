package zabra.server.administration.access;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import zabra.network.client.RareLine;
import zabra.peer.access.AccessState;
import zabra.peer.access.Refusals;
import zabra.peer.access.StoredAccess;
import zabra.peer.port.Clock;
import zabra.protocol.Printable;
import zabra.server.run.Loggers;
import zabra.server.telemetry.events.Timeline;

/** Logs changes of the rules, and refusals. Thread-safe. */
final class AccessLog {
    private static final Logger LOG = Loggers.of(AccessLog.class);

    /** So many clients get their own line in a minute. */
    private static final int LINES_MAX = 30;

    private static final long MINUTE_MILLIS = 60_000;

    private final Clock clock;
    private final Timeline timeline;
    private final RareLine flood;
    private @Nullable AccessState last;
    private long revertedMillis;
    private long minute;
    private int lines;

    AccessLog(Clock clock, Timeline timeline) {
        this.clock = clock;
        this.timeline = timeline;
        this.flood = new RareLine(clock::monotonicMillis);
    }

    /** See {@link AccessReports.State#reverted}. */
    synchronized long revertedMillis() {
        return revertedMillis;
    }

    synchronized void changed(AccessState state) {
        StoredAccess before = last == null ? StoredAccess.NONE : last.stored();
        StoredAccess now = state.stored();
        last = state;
        if (!state.problem().isEmpty()) {
            LOG.warn("{}: {}", StoredAccess.PATH, Printable.line(state.problem()));
        }
        if (before.watchedSince() != now.watchedSince()) {
            tell(
                    now.watchedSince() == 0
                            ? "No longer recording who uses what"
                            : "Recording who uses what");
        }
        if (!before.rehearsed().equals(now.rehearsed())) {
            tell(
                    now.rehearsed().isEmpty()
                            ? "The rehearsal of access rules has ended"
                            : "Rehearsing access rules");
        }
        if (!before.trial().equals(now.trial()) || !before.confirmed().equals(now.confirmed())) {
            rulesChanged(before, state);
        }
    }

    private void rulesChanged(StoredAccess before, AccessState state) {
        StoredAccess now = state.stored();
        Optional<StoredAccess.Trial> trial = now.trial();
        revertedMillis = 0;
        if (trial.isPresent()) {
            tell(
                    "Enforcing access rules on trial. They revert after "
                            + trial.get().timeoutMillis() / 1000
                            + " s, unless zabra access confirm keeps them");
        } else if (before.trial().isPresent() && before.confirmed().equals(now.confirmed())) {
            revertedMillis = state.change().wallMillis();
            tell("The access rules on trial are reverted");
        } else {
            tell(
                    now.confirmed().isEmpty()
                            ? "No access rules are in force"
                            : "Enforcing confirmed access rules");
        }
    }

    private void tell(String text) {
        LOG.info(text);
        timeline.add("access", text);
    }

    void refused(Refusals.Row row, boolean rehearsed) {
        String verb = rehearsed ? "The rehearsed rules would refuse" : "The access rules refuse";
        if (hasRoom()) {
            LOG.warn(
                    "{} {} on {} for {}. {}",
                    verb,
                    row.action(),
                    row.path(),
                    row.client(),
                    row.rule());
        } else {
            flood.write(more -> LOG.warn("{} many clients. zabra access lists them{}", verb, more));
        }
    }

    private synchronized boolean hasRoom() {
        long now = clock.monotonicMillis() / MINUTE_MILLIS;
        lines = now == minute ? Math.min(LINES_MAX + 1, lines + 1) : 1;
        minute = now;
        return lines <= LINES_MAX;
    }
}
