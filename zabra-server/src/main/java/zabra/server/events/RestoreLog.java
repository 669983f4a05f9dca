package zabra.server.events;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.consensus.zab.ZabState;
import zabra.protocol.Zxid;
import zabra.storage.RestoreMark;

/**
 * Says that a member was left out of a restore, or was restored differently. The replica thread
 * calls it after {@link #begin}.
 */
public final class RestoreLog {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreLog.class);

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

    RestoreLog() {}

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

    void serving(long now) {
        if (epoch > 0 && now - epoch >= SKIPPED_EPOCHS && !wentBack) {
            LOG.warn(
                    "This server was probably left out of a restore: it was in epoch {}, and the"
                        + " ensemble is in epoch {}. It now has the leader's data. If that restore"
                        + " was a mistake, see \"Go back\" in docs/recovery.md",
                    epoch,
                    now);
        }
        epoch = now;
        unused = null;
        wentBack = false;
    }

    void excluded(long sid) {
        if (wentBack) {
            LOG.warn(
                    "Server {} still has the restored tree, as far as its epoch shows, and this"
                        + " server has gone back. This server waits for a quorum of other servers."
                        + " Stop server {}, and run the same zabra restore --back there. If server"
                        + " {} has already gone back, or has the tree that you want, see \"A server"
                        + " was left out\" in docs/recovery.md",
                    sid,
                    sid,
                    sid);
        } else {
            LOG.warn(
                    "Server {} was not restored like this server, and has writes that this server's"
                        + " restore has not counted. This server waits for a quorum of other"
                        + " servers. Stop server {}, and run the same zabra restore there. If the"
                        + " restore of this server was a mistake, go back here instead. See \"A"
                        + " server was left out\" in docs/recovery.md",
                    sid,
                    sid);
        }
    }

    void refused(long leader, String why) {
        if (unused != null) {
            LOG.error(
                    "Leader {} lacks data that this server has: {}. This server was restored to {},"
                        + " and the leader was left out or restored differently. This server keeps"
                        + " its data and does not join. See \"A server was left out\" in"
                        + " docs/recovery.md",
                    leader,
                    why,
                    Zxid.toString(unused.zxid()));
            return;
        }
        LOG.error(
                "Leader {} lacks data that this server has: {}. This server keeps its data and does"
                    + " not join. If the others were restored or have gone back without this"
                    + " server, stop it, and run the same command here. If they have lost their"
                    + " data, stop all servers. For these and other cases, see \"A server was left"
                    + " out\" and \"The quorum is lost for good\" in docs/recovery.md",
                leader,
                why);
    }
}
