package zabra.consensus.zab;

import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import zabra.protocol.txn.PastDigest;

/**
 * Gives the tree to voters that wait without data; see {@link IncomingCopy}. A transfer goes on if
 * this server is elected. It ends before another tree can replace this one.
 */
final class OutgoingCopies {
    private record Transfer(Link link, long silentAt) {}

    private final PhaseContext member;

    /** One transfer at most for each voter. */
    private final Map<Long, Transfer> transfers = new TreeMap<>();

    OutgoingCopies(PhaseContext member) {
        this.member = member;
    }

    /** The end of the tree that this server would give now; empty if it has none to give. */
    OptionalLong offer() {
        History history = member.history();
        ReplicaQuestions replica = member.replica();
        boolean gives =
                history.lastLogged() > 0
                        && history.isSettled()
                        // Each copy gives way to a restored history.
                        && history.exclusion().isEmpty()
                        && !replica.isUnloaded()
                        && !replica.treeDiffers()
                        && replica.hasWrites();
        return gives ? OptionalLong.of(history.lastLogged()) : OptionalLong.empty();
    }

    /**
     * The tree includes the whole log, because a client may have the reply to the last transaction.
     */
    void give(Link link, long voter) {
        if (offer().isEmpty() || !member.roster().electorate().voters().contains(voter)) {
            link.close();
            return;
        }
        Transfer earlier = transfers.put(voter, begin(link));
        if (earlier != null) {
            earlier.link.close();
        }
        member.history().applyUpTo(member.history().lastLogged());
        member.effects().sendSnapshot(link, PastDigest.UNKNOWN);
    }

    private Transfer begin(Link link) {
        return new Transfer(
                link, member.now() + member.ticks(member.options().timing().initLimit()));
    }

    void progress(Link link) {
        transfers.replaceAll((_, each) -> each.link.equals(link) ? begin(link) : each);
    }

    void closed(Link link) {
        transfers.values().removeIf(each -> each.link.equals(link));
    }

    void close() {
        transfers.values().forEach(each -> each.link.close());
        transfers.clear();
    }

    void time() {
        if (member.isOver(nextMillis())) {
            transfers.values().stream()
                    .filter(each -> member.isOver(each.silentAt))
                    .forEach(each -> each.link.close());
            transfers.values().removeIf(each -> member.isOver(each.silentAt));
        }
    }

    long nextMillis() {
        return transfers.isEmpty()
                ? Learners.NEVER
                : transfers.values().stream().mapToLong(Transfer::silentAt).min().orElseThrow();
    }
}
