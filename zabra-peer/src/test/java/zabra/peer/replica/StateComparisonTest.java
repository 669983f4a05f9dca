package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.PastDigest;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;

class StateComparisonTest {
    /** A history. Two that begin at the same time are the same as far as they do the same. */
    private static final class Writes {
        final DataTree tree = new DataTree(TreeOptions.DEFAULT);
        private long zxid = Zxid.of(1, 0);
        private long millis;

        Writes(long millis) {
            this.millis = millis;
        }

        Writes epoch(long epoch) {
            zxid = Zxid.of(epoch, 0);
            return this;
        }

        Writes later() {
            millis++;
            return this;
        }

        Writes create(String... paths) {
            for (String path : paths) {
                apply(new Txn.Create(OpCode.CREATE, path, null, Acl.OPEN, false, -1));
            }
            return this;
        }

        Writes delete(String path) {
            return apply(new Txn.Delete(OpCode.DELETE, path));
        }

        Writes set(String path) {
            return apply(new Txn.SetData(OpCode.SET_DATA, path, null, 1));
        }

        private Writes apply(Txn txn) {
            tree.apply(new LoggedTxn(7, 1, ++zxid, ++millis, txn), TreeListener.NONE);
            return this;
        }
    }

    private static Writes common() {
        return new Writes(0).create("/a", "/a/b", "/c");
    }

    private static String verdict(Writes own, Writes leader) {
        return verdict(own, leader, PastDigest.UNKNOWN);
    }

    private static String verdict(Writes own, Writes leader, PastDigest past) {
        StateComparison comparison =
                new StateComparison(own.tree, leader.tree, 0, own.zxid, true, false);
        boolean contained = comparison.containsOwn(LoggedWrites.of(own.tree, List.of()), past);
        return comparison.difference().orElse(contained ? "contained" : "unknown");
    }

    private static PastDigest digestOf(Writes writes) {
        return new PastDigest(writes.zxid, writes.tree.digest());
    }

    private static long shared(Writes own, Writes leader, PastDigest past) {
        return new StateComparison(own.tree, leader.tree, 0, own.zxid, true, false)
                .sharedUpTo(LoggedWrites.of(own.tree, List.of()), past);
    }

    @Test
    void onlyWhatTheStateIsKnownToContainIsShared() {
        Writes own = common().set("/a");
        PastDigest none = PastDigest.UNKNOWN;
        assertThat(shared(own, common().set("/a").set("/c"), none)).isEqualTo(own.zxid);
        assertThat(shared(own, common().epoch(2).set("/a"), none)).isEqualTo(own.zxid - 1);
        assertThat(shared(own, common().set("/a").epoch(2).set("/a"), digestOf(own)))
                .isEqualTo(own.zxid);
        assertThat(shared(own, new Writes(500).create("/a", "/a/b", "/c"), none)).isZero();
    }

    @Test
    void equalDigestsDoNotShowAChangeOfTheMembers() {
        Writes own = common().epoch(2).set("/zookeeper/config");
        Writes leader = refuse(common().epoch(3));

        assertThat(verdict(own, leader)).isEqualTo("unknown");
        assertThat(shared(own, leader, PastDigest.UNKNOWN)).isLessThan(own.zxid);
    }

    @Test
    void theLeadersEarlierDigestShowsWritesThatWereOverwritten() {
        Writes own = common().epoch(2).set("/a");
        Writes leader = common().epoch(2).set("/a").set("/a");
        assertThat(verdict(own, leader)).isEqualTo("unknown");
        assertThat(verdict(own, leader, digestOf(own))).isEqualTo("contained");
    }

    @Test
    void theEarlierDigestOfAnotherHistoryWithEqualZxidsShowsNothing() {
        Writes own = common().epoch(2).set("/a");
        Writes leader = common().epoch(2).later().set("/a");
        PastDigest past = digestOf(leader);
        assertThat(past.zxid()).isEqualTo(own.zxid);
        assertThat(verdict(own, leader.set("/a"), past)).isEqualTo("unknown");
    }

    @Test
    void anEarlierDigestMustReachTheLastWriteAndBelongToTheState() {
        Writes own = common().create("/zookeeper/own");
        assertThat(own.tree.digest()).isNotZero();
        Writes leader = common().epoch(2).set("/a");
        long digest = own.tree.digest();
        assertThat(verdict(own, leader, new PastDigest(own.zxid - 1, digest))).isEqualTo("unknown");
        assertThat(verdict(own, leader, new PastDigest(leader.zxid + 1, digest)))
                .isEqualTo("unknown");
    }

    @Test
    void equalDigestsDoNotShowAWriteBelowZookeeper() {
        Writes own = common().create("/zookeeper/own").epoch(2).set("/zookeeper/own");
        Writes leader = common().create("/zookeeper/own");

        assertThat(own.tree.digest()).isEqualTo(leader.tree.digest());
        assertThat(verdict(own, leader)).isEqualTo("unknown");
    }

    @Test
    void theStateNeedNotReachTransactionsThatAreNoWrites() {
        assertThat(verdict(refuse(common()), common().epoch(2).set("/a"))).isEqualTo("contained");
        assertThat(verdict(refuse(new Writes(0)), new Writes(500).epoch(2).create("/a")))
                .isEqualTo("contained");
    }

    @Test
    void aLaterStateOfTheSameHistoryContainsTheOwn() {
        assertThat(verdict(common(), common().delete("/a/b").delete("/a").create("/a").set("/c")))
                .isEqualTo("contained");
        assertThat(verdict(common(), common().epoch(2).set("/a"))).isEqualTo("contained");
    }

    @Test
    void aTailThatMayBeUncommittedProvesNothing() {
        assertThat(
                        verdict(
                                common().delete("/c").create("/d").set("/a"),
                                common().epoch(2).create("/d")))
                .isEqualTo("unknown");
    }

    @Test
    void changesOfAnEarlierEpochWereCommitted() {
        Writes leader = common().epoch(3).create("/e");
        assertThat(verdict(common().create("/a/d").epoch(2).set("/c"), leader))
                .endsWith("znode /a/d");
        assertThat(verdict(common().delete("/a/b").epoch(2).set("/c"), leader))
                .endsWith("znode /a/b");
        assertThat(verdict(common().set("/a").epoch(2).set("/c"), leader)).endsWith("znode /a");
    }

    @Test
    void equalZxidsOfAnotherHistoryAreFound() {
        assertThat(verdict(common(), new Writes(500).create("/a", "/a/b", "/c", "/d")))
                .contains("disagree");
        assertThat(verdict(common(), new Writes(500).create("/x").epoch(2).create("/y")))
                .contains("disagree");
    }

    @Test
    void anEmptyLeaderIsFound() {
        assertThat(verdict(common(), new Writes(500))).isEqualTo("it has no transactions");
    }

    @Test
    void anotherHistoryWithOnlyLaterEpochsIsNotTakenForTheOwn() {
        assertThat(verdict(common(), new Writes(500).epoch(5).create("/a", "/a/b", "/c")))
                .isEqualTo("unknown");
    }

    @Test
    void aCreateAChangeOrADeleteShowsHowFarTheLeaderWasInTheEpoch() {
        // Each leader had another fourth transaction in epoch 1.
        for (Writes leader :
                List.of(
                        common().create("/z").epoch(2).create("/y").set("/z"),
                        common().set("/c").epoch(2).set("/a"),
                        common().delete("/a/b").epoch(2).set("/c"))) {
            assertThat(verdict(common().create("/own"), leader)).contains("disagree");
        }
    }

    @Test
    void equalZnodesShowThatTheOwnHistoryIsContainedOnlyIfAllOfItIsApplied() {
        Txn refused = Txn.Failed.of(ErrorCode.NONODE);
        Writes own = common().apply(refused);
        Writes leader = common().apply(refused).epoch(2).apply(refused);
        assertThat(verdict(own, leader)).isEqualTo("contained");
        assertThat(
                        new StateComparison(own.tree, leader.tree, 0, own.zxid + 1, true, false)
                                .containsOwn(
                                        new LoggedWrites(own.zxid + 1, own.tree.digest()),
                                        PastDigest.UNKNOWN))
                .isFalse();
    }

    @Test
    void aChangeThatBothHaveShowsThatTheEpochHadOneLeader() {
        assertThat(verdict(common().epoch(2).set("/a"), common().epoch(2).set("/a").create("/z")))
                .isEqualTo("contained");
        assertThat(
                        verdict(
                                common().epoch(2).create("/y"),
                                common().epoch(2).create("/y").set("/y")))
                .isEqualTo("contained");
        assertThat(verdict(common().epoch(2).set("/a"), common().epoch(2).set("/c")))
                .contains("disagree");
    }

    @Test
    void aFuzzyStateMayLackAChildButNotAtTheTop() {
        for (String path : List.of("/a/own", "/own")) {
            Writes own = common().create(path);
            DataTree leader = common().set("/c").epoch(2).set("/c").tree;
            StateComparison fuzzy =
                    new StateComparison(own.tree, leader, own.zxid, own.zxid, false, false);
            assertThat(fuzzy.difference().isPresent()).as(path).isEqualTo(path.equals("/own"));
        }
    }

    @Test
    void znodesBelowZookeeperMayDiffer() {
        assertThat(
                        verdict(
                                common().create("/zookeeper/own"),
                                common().set("/zookeeper/quota").create("/z")))
                .doesNotContain("/zookeeper/");
    }

    private static Writes refuse(Writes writes) {
        return writes.apply(Txn.Failed.of(ErrorCode.NONODE));
    }

    @Test
    void theLastZxidOrACreationAloneShowsHowFarTheLeaderWas() {
        for (Writes leader :
                List.of(
                        refuse(common()),
                        common().create("/z").epoch(2).create("/y", "/z/child").set("/z"))) {
            assertThat(verdict(common().create("/a/own"), leader)).endsWith("znode /a/own");
        }
    }

    @Test
    void anEmptyLeaderIsAcceptedIfThisServerHasNoZnodes() {
        assertThat(verdict(refuse(new Writes(0)), new Writes(500))).isEqualTo("contained");
    }

    @Test
    void znodesFromBeforeTheLastEpochDoNotShowThatItHadOneLeader() {
        assertThat(verdict(refuse(common().epoch(2)), refuse(common().epoch(2)).create("/z")))
                .isEqualTo("unknown");
        assertThat(
                        verdict(
                                new Writes(0).epoch(0).set("/"),
                                new Writes(0).epoch(0).set("/").set("/")))
                .isEqualTo("unknown");
    }

    @Test
    void theLastSharedTransactionExcusesNoMissingZnode() {
        assertThat(verdict(refuse(common()), common().delete("/a/b"))).endsWith("znode /a/b");
        Txn both =
                new Txn.Multi(
                        List.of(
                                new Txn.Create(OpCode.CREATE, "/p", null, Acl.OPEN, false, -1),
                                new Txn.Create(OpCode.CREATE, "/p/c", null, Acl.OPEN, false, -1)));
        assertThat(verdict(common().apply(both), common().create("/p"))).endsWith("znode /p/c");
    }
}
