package zabra.consensus.lostdata;

import java.util.EnumSet;
import java.util.Set;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Autocreate;

/**
 * An ensemble, and the bounds of one search.
 *
 * @param before the members at the beginning
 * @param after the members after the change; equal to {@code before} for no change
 * @param epochs the last epoch; at most 5
 * @param losses how often a server may lose its disk or its log
 */
record Setup(Membership before, Membership after, int epochs, int losses, Set<Option> options) {
    enum Option {
        /** All servers begin empty. Otherwise the voters have znodes, and the first one leads. */
        FIRST_START,
        /** {@code db.autocreate=agreed}. */
        AGREED,
        /** A leader may hand over once. */
        HANDOVER,
        /** No server loses only its log. That keeps a large search short. */
        ONLY_DISKS,
        /** The search checks {@link Promise#WHILE_A_DISK_HAS_THE_WRITE}. */
        LAST_DISK
    }

    Setup {
        options = options.isEmpty() ? EnumSet.noneOf(Option.class) : EnumSet.copyOf(options);
    }

    boolean has(Option option) {
        return options.contains(option);
    }

    boolean hasChange() {
        return !before.voters().equals(after.voters());
    }

    int servers() {
        return (int) Math.max(before.voters().last(), after.voters().last());
    }

    Autocreate autocreate() {
        return has(Option.AGREED) ? Autocreate.AGREED : Autocreate.TRUE;
    }

    Promise promise() {
        return has(Option.LAST_DISK)
                ? Promise.WHILE_A_DISK_HAS_THE_WRITE
                : Promise.WHILE_NO_QUORUM_LACKS_DATA;
    }

    State first() {
        State state = new State(new Server[servers()]);
        for (int index = 0; index < servers(); index++) {
            Server server = state.set(index, new Server());
            if (!has(Option.FIRST_START) && before.isVoter(Sets.sid(index))) {
                server.files = Server.Files.INTACT;
                server.acceptedEpoch = 1;
                server.currentEpoch = 1;
                server.log = Log.OLD_ZNODES;
            }
        }
        if (!has(Option.FIRST_START)) {
            Server leader = state.edit(0);
            leader.leads = Server.Leads.SERVES;
            leader.committed = leader.log;
        }
        return state;
    }
}
