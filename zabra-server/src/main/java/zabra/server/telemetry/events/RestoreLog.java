package zabra.server.telemetry.events;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import zabra.consensus.zab.ZabState;
import zabra.protocol.Zxid;
import zabra.server.run.Loggers;
import zabra.storage.RestoreMark;

/**
 * Says that a member was left out of a restore, or was restored differently. The replica thread
 * calls it after {@link #begin}.
 */
public final class RestoreLog {
    private static final Logger LOG = Loggers.of(RestoreLog.class);

    /** A restore skips about 1,000 epochs or more, and an election skips few. */
    private static final long SKIPPED_EPOCHS = 500;

    /** The last epoch that this server has joined; 0 for none. */
    private long epoch;

    /**
     * Null unless this server has a restored state without later writes. It may have a later epoch,
     * from an election after which the others have refused its tree.
     */
    private RestoreMark unused;

    /** Whether this server has gone back, and has not served since. */
    private boolean wentBack;

    /** Why this server stays out; empty if no restore is the cause. Any thread reads it. */
    private volatile String reason = "";

    RestoreLog() {}

    String reason() {
        return reason;
    }

    private void report(Level level, String text) {
        reason = text;
        LOG.atLevel(level).log(reason);
    }

    /** Call it before the member starts. */
    public void begin(ZabState state, Optional<RestoreMark> mark) {
        epoch = state.currentEpoch();
        unused = mark.filter(each -> each.isLast(state.lastLogged())).orElse(null);
        wentBack =
                mark.filter(RestoreMark::isUndone).isPresent()
                        && state.exclusion()
                                .filter(each -> each.own().epoch() == epoch)
                                .isPresent();
    }

    /** A leader has kept its own data, so it was not left out. */
    void serving(long now, boolean leads) {
        boolean skipsOnPurpose =
                wentBack || (unused != null && unused.mode() == RestoreMark.Mode.EXACT);
        if (!leads && epoch > 0 && now - epoch >= SKIPPED_EPOCHS && !skipsOnPurpose) {
            LOG.warn(
                    "This server was probably left out of a restore: it was in epoch {}, and the"
                        + " ensemble is in epoch {}. It now has the leader's data. If that restore"
                        + " was a mistake, see \"Go back\" in docs/recovery.md",
                    epoch,
                    now);
        }
        epoch = now;
        reason = "";
        unused = null;
        wentBack = false;
    }

    void excluded(long sid) {
        if (wentBack) {
            report(
                    Level.WARN,
                    ("Server %s still has the restored tree, as far as its epoch shows, and this"
                         + " server has gone back. This server waits for a quorum of other servers."
                         + " Stop server %s, and run the same zabra restore --back there. If server"
                         + " %s has already gone back, or has the tree that you want, see \"A"
                         + " server was left out\" in docs/recovery.md")
                            .formatted(sid, sid, sid));
        } else {
            report(
                    Level.WARN,
                    ("Server %s was not restored like this server, and has writes that this"
                         + " server's restore has not counted. This server waits for a quorum of"
                         + " other servers. Stop server %s, and run the same zabra restore there."
                         + " If the restore of this server was a mistake, go back here instead. See"
                         + " \"A server was left out\" in docs/recovery.md")
                            .formatted(sid, sid));
        }
    }

    void refused(long leader, String why) {
        if (unused != null) {
            report(
                    Level.ERROR,
                    ("Leader %s lacks data that this server has: %s. This server was restored to"
                         + " %s, and the leader was left out or restored differently. This server"
                         + " keeps its data and does not join. See \"A server was left out\" in"
                         + " docs/recovery.md")
                            .formatted(leader, why, Zxid.toString(unused.zxid())));
            return;
        }
        report(
                Level.ERROR,
                ("Leader %s lacks data that this server has: %s. This server keeps its data and"
                     + " does not join. If the others were restored or have gone back without this"
                     + " server, stop it, and run the same command here. If they have lost their"
                     + " data, stop all servers. For these and other cases, see \"A server was left"
                     + " out\" and \"The quorum is lost for good\" in docs/recovery.md")
                        .formatted(leader, why));
    }
}
