package zabra.consensus.zab;

import java.util.Optional;
import zabra.consensus.quorum.Membership;
import zabra.protocol.quorum.Exclusion;

/**
 * What a member has on its disk when it starts.
 *
 * @param lastLogged the last transaction in log and snapshots; -1 if there is an abstention, unless
 *     the server has an unfinished copy
 * @param applied the last transaction in its tree: {@code lastLogged}, or 0 for -1
 * @param acceptedEpoch as in the file
 * @param currentEpoch as in the file
 * @param autocreate when the server goes on without its data
 * @param proposed a change of the membership that is in the log, and was not known to be committed
 * @param exclusion what the last restore has left; it may have ended
 * @param abstention why the server must copy the state of a leader before it votes
 * @param snapshotZxid the newest snapshot, which is all that a server without its log has; 0
 *     without an abstention
 */
public record ZabState(
        long lastLogged,
        long applied,
        long acceptedEpoch,
        long currentEpoch,
        Autocreate autocreate,
        Optional<Membership> proposed,
        Optional<Exclusion> exclusion,
        Optional<Abstention> abstention,
        long snapshotZxid) {

    /** The state of a server that was never restored, and whose files are whole or empty. */
    public ZabState(long lastLogged, long applied, long acceptedEpoch, long currentEpoch) {
        this(
                lastLogged,
                applied,
                acceptedEpoch,
                currentEpoch,
                Autocreate.TRUE,
                Optional.empty(),
                Optional.empty(),
                lastLogged < 0 ? Optional.of(Abstention.EMPTY) : Optional.empty(),
                0);
    }
}
