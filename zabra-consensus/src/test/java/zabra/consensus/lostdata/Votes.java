package zabra.consensus.lostdata;

import java.util.Map;
import java.util.TreeMap;
import zabra.consensus.election.Election.Vote;
import zabra.consensus.election.Remains;
import zabra.consensus.election.Standing;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/** The real votes of the model's servers, which {@link Standing} makes. */
record Votes(Members members, State state) {
    /** The choice of a server that is no voter of the members that it knows. */
    private static final Vote NOBODY = new Vote(Long.MIN_VALUE, Long.MIN_VALUE, Long.MIN_VALUE, 1);

    /**
     * @param late whether the servers have heard each other. A server without a history or a vote
     *     of its own then repeats the best vote. Before that, each server names itself
     */
    Map<Long, Notification> of(int senders, int receiver, boolean late) {
        // A server hears of an open change only from a voter of the members in force.
        int tellers =
                (state.those(server -> server.log.hasChange()) & members.before.voters())
                        | state.those(server -> server.knowsCommit);
        boolean changing = ((senders | Sets.of(receiver)) & tellers) != 0;
        Vote best = best(changing ? senders : senders & members.before.voters());
        Map<Long, Notification> votes = new TreeMap<>();
        for (long sid : Sets.sids(senders)) {
            Server server = state.get(Sets.index(sid));
            Vote choice = standing(server).firstChoice(sid, 1);
            if (late && !members.of(server).isVoter(Sets.index(sid))) {
                boolean isProposed = changing && members.after.isVoter(Sets.index(sid));
                choice = server.votes() ? best : isProposed ? choice : NOBODY;
            } else if (late && server.votes() && !server.hasData() && !best.equals(NOBODY)) {
                choice = best;
            }
            votes.put(sid, vote(server, choice));
        }
        return votes;
    }

    private Vote best(int senders) {
        Server best = null;
        Vote vote = NOBODY;
        for (long sid : Sets.sids(senders)) {
            Server server = state.get(Sets.index(sid));
            if (server.hasData()
                    && members.of(server).isElectable(Sets.index(sid))
                    && (best == null || state.isNewer(server, best))) {
                best = server;
                vote = standing(server).firstChoice(sid, 1);
            }
        }
        return vote;
    }

    private Notification vote(Server server, Vote choice) {
        Memberships known = members.memberships(state, server);
        Notification plain =
                Notification.of(
                                PeerState.LOOKING,
                                choice.leader(),
                                choice.zxid(),
                                choice.round(),
                                choice.peerEpoch(),
                                known.current().text())
                        .withProposed(known.proposed().map(Membership::text).orElse(null));
        Notification vote = standing(server).toVote(plain);
        boolean offers = server.log != Log.NOTHING && server.files != Server.Files.WITHOUT_LOG;
        return offers ? vote.withOffer(state.lastZxid(server.log)) : vote;
    }

    private Standing standing(Server server) {
        return server.votes()
                ? new Standing.Votes(state.lastZxid(server.log), server.currentEpoch)
                : new Standing.Abstains(remains(server), server.currentEpoch);
    }

    Remains remains(Server server) {
        return server.log == Log.NOTHING
                ? new Remains.Nothing()
                : new Remains.Snapshot(state.lastZxid(server.log));
    }
}
