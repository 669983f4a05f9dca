package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage.Proposal;

/**
 * Every pair of histories that three epochs of up to three transactions can make: each epoch began
 * with some prefix of what the epochs before left, and went on without a gap.
 */
final class SyncPlanTest {
    private static final int EPOCHS = 3;
    private static final int TXNS = 3;

    /** The histories of one past: of each epoch, what it began with and how long it got. */
    private record Past(List<List<Long>> histories) {}

    private int pairs;
    private int truncations;
    private int refused;
    private int diffs;
    private int snapshots;
    private int located;

    private static void forEachPast(List<List<Long>> soFar, int epoch, List<Past> out) {
        if (epoch > EPOCHS) {
            out.add(new Past(List.copyOf(soFar)));
            return;
        }
        for (List<Long> beginning : List.copyOf(soFar)) {
            for (int txns = 0; txns <= TXNS; txns++) {
                List<List<Long>> next = new ArrayList<>(soFar);
                List<Long> history = beginning;
                for (int counter = 1; counter <= txns; counter++) {
                    history = new ArrayList<>(history);
                    history.add(Zxid.of(epoch, counter));
                    next.add(history);
                }
                forEachPast(next, epoch + 1, out);
            }
        }
    }

    /** Guards against ZOOKEEPER-1154, ZOOKEEPER-596 and ZOOKEEPER-1156. */
    @Test
    void everyLearnerGetsTheHistoryOfItsLeader() {
        List<Past> pasts = new ArrayList<>();
        forEachPast(List.of(List.of()), 1, pasts);
        for (Past past : pasts) {
            for (List<Long> leader : past.histories()) {
                for (List<Long> peer : past.histories()) {
                    for (int committed = 0; committed <= leader.size(); committed++) {
                        check(leader, committed, peer);
                    }
                }
            }
        }
        assertThat(pairs).isGreaterThan(10_000);
        assertThat(List.of(truncations, refused, diffs, snapshots, located))
                .allMatch(n -> n > 1_000);
    }

    /**
     * A quorum has what an epoch begins with before anything is proposed in it, so all later epochs
     * begin with that, too. Under this rule no truncation is refused, and the state is sent only to
     * a learner that shares no transaction with its leader.
     */
    @Test
    void aLearnerTruncatesToTheLastTransactionThatBothHave() {
        int truncated = compareElected(Set.of(List.of()), List.of(List.of()), 1);
        assertThat(truncated).isGreaterThan(1_000);
    }

    /**
     * @param all the histories that servers may have after the epochs before
     * @param electable those of them that the next leader may have
     * @return how many truncations there were
     */
    private static int compareElected(Set<List<Long>> all, List<List<Long>> electable, int epoch) {
        int truncated = 0;
        for (List<Long> leader : electable) {
            for (List<Long> peer : all) {
                truncated += isTruncated(leader, peer) ? 1 : 0;
            }
            for (int txns = 1; txns <= TXNS && epoch <= EPOCHS; txns++) {
                List<List<Long>> next = new ArrayList<>(List.of(leader));
                for (int counter = 1; counter <= txns; counter++) {
                    List<Long> longer = new ArrayList<>(next.getLast());
                    longer.add(Zxid.of(epoch, counter));
                    next.add(longer);
                }
                Set<List<Long>> more = new LinkedHashSet<>(all);
                more.addAll(next);
                truncated += compareElected(more, next, epoch + 1);
            }
        }
        return truncated;
    }

    private static boolean isTruncated(List<Long> leader, List<Long> peer) {
        long end = last(leader);
        long shared = last(peer.stream().filter(leader::contains).toList());
        SyncPlan plan = SyncPlan.choose(last(peer), window(leader, 0), end, false, true);
        SyncPlan expected =
                last(peer) == shared && (shared > 0 || end == 0)
                        ? new SyncPlan.FromLast(shared)
                        : shared > 0 ? new SyncPlan.Truncate(shared) : new SyncPlan.Snapshot();
        assertThat(plan).as("leader has %s, learner has %s", leader, peer).isEqualTo(expected);
        return plan instanceof SyncPlan.Truncate;
    }

    private void check(List<Long> leader, int committed, List<Long> peer) {
        if (leader.contains(last(peer)) && last(peer) > last(leader.subList(0, committed))) {
            // It has what is not committed yet, and waits for that.
            return;
        }
        for (int floor = 0; floor <= committed; floor++) {
            for (boolean exact : new boolean[] {true, false}) {
                pairs++;
                Window window = window(leader, floor);
                long end = last(leader.subList(0, committed));
                SyncPlan plan = SyncPlan.choose(last(peer), window, end, false, exact);
                if (plan instanceof SyncPlan.Locate) {
                    located++;
                    assertThat(SyncPlan.located(last(peer), -1, end, exact))
                            .isEqualTo(new SyncPlan.Snapshot());
                    plan = SyncPlan.located(last(peer), lastUpTo(leader, last(peer)), end, exact);
                }
                assertThat(apply(plan, leader.subList(0, committed), peer, exact))
                        .as("%s has %s, %s has %s: %s", "leader", leader, "peer", peer, plan)
                        .isEqualTo(leader.subList(0, committed));
            }
        }
    }

    private List<Long> apply(SyncPlan plan, List<Long> leader, List<Long> peer, boolean exact) {
        List<Long> result = new ArrayList<>(peer);
        long after =
                switch (plan) {
                    case SyncPlan.FromLast(long from) -> {
                        diffs++;
                        assertThat(from).isEqualTo(last(peer));
                        yield from;
                    }
                    case SyncPlan.Truncate(long to) when exact && !peer.contains(to) -> {
                        // It finds that out itself, and gets the state.
                        refused++;
                        result = new ArrayList<>(leader);
                        yield last(leader);
                    }
                    case SyncPlan.Truncate(long to) -> {
                        truncations++;
                        assertThat(peer).contains(to);
                        assertThat(exact || last(peer) > last(leader)).isTrue();
                        result.removeIf(zxid -> zxid > to);
                        yield to;
                    }
                    case SyncPlan.Snapshot _ -> {
                        snapshots++;
                        result = new ArrayList<>(leader);
                        yield last(leader);
                    }
                    case SyncPlan.Locate _ -> throw new AssertionError("still to be located");
                };
        for (long zxid : leader) {
            if (zxid > after) {
                result.add(zxid);
            }
        }
        return result;
    }

    private static long last(List<Long> history) {
        return history.isEmpty() ? 0 : history.getLast();
    }

    private static long lastUpTo(List<Long> history, long zxid) {
        return history.stream().filter(z -> z <= zxid).reduce(0L, Math::max);
    }

    private static Window window(List<Long> history, int floor) {
        Window window = new Window(last(history.subList(0, floor)), 10, 1_000, Long.MAX_VALUE);
        for (long zxid : history.subList(floor, history.size())) {
            window.add(new Proposal(zxid, new byte[1]));
        }
        return window;
    }

    private static SyncPlan choose(long peer, boolean alwaysSnapshot) {
        return SyncPlan.choose(peer, window(List.of(1L, 2L), 0), 2, alwaysSnapshot, true);
    }

    @Test
    void nothingIsSentToWhomNothingIsMissingThoughSnapshotsAreWanted() {
        assertThat(choose(2, true)).isEqualTo(new SyncPlan.FromLast(2));
        assertThat(choose(1, true)).isEqualTo(new SyncPlan.Snapshot());
    }

    @Test
    void whoHasNothingGetsTheState() {
        assertThat(choose(0, false)).isEqualTo(new SyncPlan.Snapshot());
        assertThat(choose(-1, false)).isEqualTo(new SyncPlan.Snapshot());
    }

    @Test
    void theStartOfAnEpochIsNoPlaceToTruncateTo() {
        Window window = new Window(Zxid.of(2, 0), 10, 1_000, Long.MAX_VALUE);
        assertThat(SyncPlan.choose(Zxid.of(2, 3), window, Zxid.of(2, 0), false, true))
                .isEqualTo(new SyncPlan.Snapshot());
    }
}
