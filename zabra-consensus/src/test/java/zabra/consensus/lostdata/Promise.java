package zabra.consensus.lostdata;

import zabra.protocol.Zxid;

/**
 * When an acknowledged write must be in the history of each leader that serves in the same epoch or
 * a later one.
 */
enum Promise {
    /**
     * As long as no quorum is without data at one time. From the proposal of a change on, that
     * means the old voters and the new ones. See {@link Server#hasData}.
     */
    WHILE_NO_QUORUM_LACKS_DATA,

    /**
     * As long as one server has the write in its log or in its copy, if the members do not change.
     * The leader that has proposed the write must also have committed it, because a copy does not
     * show the epoch of a later leader. With {@code db.autocreate=true}, empty voters that hear of
     * no data begin a new ensemble, which ends this promise.
     */
    WHILE_A_DISK_HAS_THE_WRITE;

    /** Whether the promise has ended. The search does not go on from such a state. */
    boolean hasEnded(State state, Setup setup, Members members) {
        return switch (this) {
            case WHILE_NO_QUORUM_LACKS_DATA -> lacksData(state, members);
            case WHILE_A_DISK_HAS_THE_WRITE ->
                    (state.writeZxid != 0 && state.those(server -> server.log.hasWrite()) == 0)
                            || state.acknowledgedIn > Zxid.epoch(state.writeZxid)
                            || (state.beganAnew && !setup.has(Setup.Option.AGREED));
        };
    }

    /** Whether a quorum is without data. A first start does not count before it has an effect. */
    static boolean lacksData(State state, Members members) {
        int without = state.those(server -> !server.hasData());
        return (state.losses > 0 || state.writeZxid != 0)
                && (members.before.isQuorum(without)
                        || (state.changeZxid != 0 && members.after.isQuorum(without)));
    }

    static boolean isBroken(State state) {
        int lacking =
                state.those(server ->
                        server.leads == Server.Leads.SERVES
                                && server.currentEpoch >= state.acknowledgedIn
                                && !server.log.hasWrite());
        return state.acknowledgedIn > 0 && lacking != 0;
    }
}
