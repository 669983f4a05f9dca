package zabra.peer.replica;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import zabra.consensus.quorum.Membership;
import zabra.peer.exchange.Extensions;
import zabra.protocol.quorum.Notification;

/**
 * Remembers which servers accept ClickHouse Keeper's writes. Each one says so in its votes. A
 * server that is down counts as it last said. The writes are announced when all voters have said
 * yes. Replica thread only.
 */
final class KeeperMembers {
    private static final int SERVERS_MAX = 1_024;

    private final Extensions extensions;
    private final Map<Long, Boolean> said = new TreeMap<>();
    private Set<Long> voters;

    KeeperMembers(Extensions extensions, long sid, Membership membership) {
        this.extensions = extensions;
        said.put(sid, true);
        changed(membership);
    }

    Notification announce(Notification own) {
        return extensions.hasKeeper() ? own.withKeeper() : own;
    }

    void voted(long from, Notification theirs) {
        if (said.size() < SERVERS_MAX || voters.contains(from)) {
            said.put(from, theirs.keeper());
        }
        publish();
    }

    void changed(Membership now) {
        voters = now.quorums().voters();
        publish();
    }

    /**
     * Whether both this server and that one accept them. A server can join a leader without a vote
     * from it, so one that was never heard is not refused.
     */
    boolean isSharedWith(long sid) {
        return extensions.hasKeeper() && said.getOrDefault(sid, true);
    }

    /** Voters that have joined at the same time have never exchanged votes. */
    List<Long> unheard() {
        return voters.stream()
                .filter(voter -> extensions.hasKeeper() && !said.containsKey(voter))
                .toList();
    }

    private void publish() {
        extensions.setKeeperOnAllVoters(
                voters.stream().allMatch(voter -> said.getOrDefault(voter, false)));
    }
}
