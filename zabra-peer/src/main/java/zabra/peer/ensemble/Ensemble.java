package zabra.peer.ensemble;

import zabra.consensus.zab.ZabOptions;
import zabra.consensus.zab.ZabState;

/**
 * The additional arguments of a peer in an ensemble.
 *
 * @param options this member and the others
 * @param state what it has on its disk
 * @param port to the other servers
 * @param clients how it treats clients
 * @param needsId whether a leader writes an {@link zabra.tree.EnsembleId}
 */
public record Ensemble(
        ZabOptions options,
        ZabState state,
        EnsemblePort port,
        MemberOptions clients,
        boolean needsId) {
    /** A member whose data is only in memory, so that it cannot get the wrong disk. */
    public Ensemble(ZabOptions options, ZabState state, EnsemblePort port, MemberOptions clients) {
        this(options, state, port, clients, false);
    }
}
