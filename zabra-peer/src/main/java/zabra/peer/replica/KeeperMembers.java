package zabra.peer.replica;

import java.util.Set;
import java.util.TreeSet;
import zabra.consensus.quorum.Membership;
import zabra.peer.exchange.Extensions;
import zabra.protocol.quorum.Notification;

/**
 * Remembers which servers accept ClickHouse Keeper's writes. Each one says so in its votes. A
 * server that is down counts as it last said, and one that was never heard does not count. Replica
 * thread only.
 */
final class KeeperMembers {
    private static final int SERVERS_MAX = 1_024;

    private final Extensions extensions;
    private final Set<Long> accepting = new TreeSet<>();
    private Set<Long> voters;

    KeeperMembers(Extensions extensions, long sid, Membership membership) {
        this.extensions = extensions;
        accepting.add(sid);
        changed(membership);
    }

    Notification announce(Notification own) {
        return extensions.hasKeeper() ? own.withKeeper() : own;
    }

    void voted(long from, Notification theirs) {
        if (!theirs.keeper()) {
            accepting.remove(from);
        } else if (accepting.size() < SERVERS_MAX) {
            accepting.add(from);
        }
        publish();
    }

    void changed(Membership now) {
        voters = now.quorums().voters();
        publish();
    }

    /** Whether both this server and that one accept them. */
    boolean isSharedWith(long sid) {
        return extensions.hasKeeper() && accepting.contains(sid);
    }

    private void publish() {
        extensions.setKeeperOnAllVoters(accepting.containsAll(voters));
    }
}
