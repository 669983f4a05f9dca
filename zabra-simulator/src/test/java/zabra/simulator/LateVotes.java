package zabra.simulator;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.protocol.quorum.Notification;
import zabra.simulator.machine.Machine;

/** An ensemble without the fast failover, in which a vote can arrive long after it was sent. */
final class LateVotes extends ScriptedEnsemble {
    /** The last vote of each server for each candidate, by their two sids. */
    private final Map<List<Long>, Notification> votes = new HashMap<>();

    private final Map<Long, EnsembleInbox> inboxes = new HashMap<>();

    LateVotes(long seed, int voters) {
        super(seed, voters, 0);
    }

    /** The receiver gets the last votes of these senders for that leader. */
    void deliver(Machine receiver, Machine leader, Machine... senders) {
        for (Machine sender : senders) {
            inboxes.get(receiver.sid()).vote(sender.sid(), voteFor(leader, sender));
        }
    }

    private Notification voteFor(Machine leader, Machine sender) {
        Notification vote = votes.get(List.of(sender.sid(), leader.sid()));
        if (vote == null) {
            throw new IllegalStateException(sender.name() + " has never named " + leader.name());
        }
        return vote;
    }

    @Override
    Notification voting(long sid, Notification vote) {
        votes.put(List.of(sid, vote.leader()), vote);
        return vote;
    }

    @Override
    public EnsembleInbox inbox(long sid, EnsembleInbox inbox) {
        inboxes.put(sid, inbox);
        return super.inbox(sid, inbox);
    }
}
