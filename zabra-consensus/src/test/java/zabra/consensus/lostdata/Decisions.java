package zabra.consensus.lostdata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import zabra.consensus.quorum.Roster;
import zabra.consensus.zab.Abstention;
import zabra.consensus.zab.ShippedRules;
import zabra.consensus.zab.ShippedRules.Answer;
import zabra.protocol.quorum.Notification;

/** Asks the shipped code, and keeps each answer, because most questions come very often. */
final class Decisions {
    private final Setup setup;
    private final Members members;
    private final Map<Long, List<Answer>> readmissions = new HashMap<>();
    private final Map<Integer, Boolean> discoveries = new HashMap<>();

    Decisions(Setup setup, Members members) {
        this.setup = setup;
        this.members = members;
    }

    /**
     * What a server without data may do when it hears these servers.
     *
     * @param late see {@link Votes#of}
     */
    List<Answer> readmit(State state, int asker, int heard, boolean late) {
        long question = (asker * 2L + (late ? 1 : 0)) << State.ZXIDS_BITS | state.zxids();
        for (int index = 0; index < state.size(); index++) {
            boolean counts = index == asker || Sets.has(heard, index);
            question = question << Server.SHOWN_BITS | (counts ? state.get(index).shown() + 1 : 0);
        }
        // An odd factor keeps the questions apart, and spreads them over the table.
        return readmissions.computeIfAbsent(
                question * 0x9e3779b97f4a7c15L, _ -> askReadmission(state, asker, heard, late));
    }

    private List<Answer> askReadmission(State state, int asker, int heard, boolean late) {
        Server server = state.get(asker);
        long sid = Sets.sid(asker);
        Votes votes = new Votes(members, state);
        Map<Long, Notification> received = new TreeMap<>(votes.of(heard, asker, late));
        Roster roster = new Roster(sid, members.memberships(state, server), true, _ -> {});
        // As Voting does: the server learns the members from the votes, and attends only to voters.
        for (long sender : received.keySet()) {
            roster.adopt(members.memberships(state, state.get(Sets.index(sender))).current());
        }
        for (long sender : received.keySet()) {
            members.memberships(state, state.get(Sets.index(sender)))
                    .proposed()
                    .filter(_ -> roster.isVoter(sender))
                    .filter(next -> next.version() > state.lastZxid(server.log))
                    .ifPresent(roster::hear);
        }
        if (!roster.isInElectorate()) {
            return List.of();
        }
        received.keySet().retainAll(roster.electorate().voters());
        var own =
                new ShippedRules.Asker(
                        sid,
                        abstention(server),
                        votes.remains(server),
                        server.currentEpoch,
                        setup.autocreate());
        return ShippedRules.readmit(own, roster.now(), received);
    }

    private static Abstention abstention(Server server) {
        if (server.files == Server.Files.WITHOUT_LOG) {
            return Abstention.WITHOUT_LOG;
        }
        return server.log == Log.NOTHING ? Abstention.EMPTY : Abstention.UNFINISHED_COPY;
    }

    /** Whether that leader has enough promises. */
    boolean isPromised(State state, int index) {
        Server leader = state.get(index);
        int known = (leader.knowsCommit ? 2 : 0) + (leader.log.hasChange() ? 1 : 0);
        int question = ((known * 8 + index) * 32 + leader.answered) * 32 + leader.marked;
        return discoveries.computeIfAbsent(
                question * 32 + leader.gone,
                _ ->
                        ShippedRules.isPromised(
                                Sets.sid(index),
                                members.memberships(state, leader),
                                Sets.sids(leader.answered & ~Sets.of(index)),
                                Sets.sids(leader.marked),
                                Sets.sids(leader.gone)));
    }
}
