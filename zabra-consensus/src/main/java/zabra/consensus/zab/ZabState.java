package zabra.consensus.zab;

import java.util.Optional;
import zabra.consensus.quorum.Membership;
import zabra.protocol.quorum.Exclusion;

/**
 * What a member has on its disk when it starts.
 *
 * @param lastLogged the last transaction in log and snapshots; -1 if there is an abstention
 * @param applied the last transaction in its tree: {@code lastLogged}, or 0 for -1
 * @param acceptedEpoch as in the file
 * @param currentEpoch as in the file
 * @param mayBegin whether an empty server may begin with an empty database when every voter has
 *     said that it has no data either
 * @param proposed a change of the membership that is in the log, and was not known to be committed
 * @param exclusion what the last restore has left; it may have ended
 * @param abstention why the server must copy the state of a leader before it votes
 */
public record ZabState(
        long lastLogged,
        long applied,
        long acceptedEpoch,
        long currentEpoch,
        boolean mayBegin,
        Optional<Membership> proposed,
        Optional<Exclusion> exclusion,
        Optional<Abstention> abstention) {

    /** The state of a server that was never restored, and whose files are whole or empty. */
    public ZabState(
            long lastLogged,
            long applied,
            long acceptedEpoch,
            long currentEpoch,
            boolean mayBegin,
            Optional<Membership> proposed) {
        this(
                lastLogged,
                applied,
                acceptedEpoch,
                currentEpoch,
                mayBegin,
                proposed,
                Optional.empty(),
                lastLogged < 0 ? Optional.of(Abstention.EMPTY) : Optional.empty());
    }

    /** The state of a server that does not begin with an empty database by agreement. */
    public ZabState(long lastLogged, long applied, long acceptedEpoch, long currentEpoch) {
        this(lastLogged, applied, acceptedEpoch, currentEpoch, false);
    }

    /** The state of a server that knows no change of the membership. */
    public ZabState(
            long lastLogged,
            long applied,
            long acceptedEpoch,
            long currentEpoch,
            boolean mayBegin) {
        this(lastLogged, applied, acceptedEpoch, currentEpoch, mayBegin, Optional.empty());
    }
}
