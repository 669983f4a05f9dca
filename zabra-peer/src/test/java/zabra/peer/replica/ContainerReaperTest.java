package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;
import zabra.tree.ZnodeView;

final class ContainerReaperTest {
    private static final int ROOM = 1_000;
    private static final long START = 500_000;
    private static final long CHECK_MILLIS = 60_000;

    private final DataTree tree = new DataTree(new TreeOptions(true, false, true));
    private final List<String> deleted = new ArrayList<>();
    private long zxid;

    /** It deletes one znode in 100 ms. */
    private ContainerReaper reaper(long neverUsedMillis) {
        return new ContainerReaper(
                tree, new ReplicaOptions.Containers(CHECK_MILLIS, 600, neverUsedMillis), START);
    }

    private void delete(String path, long mzxid) {
        ZnodeView view = new ZnodeView();
        assertThat(tree.find(path, view)).isTrue();
        assertThat(mzxid).isEqualTo(view.mzxid());
        deleted.add(path);
    }

    private void apply(Txn txn) {
        tree.apply(new LoggedTxn(7, 1, ++zxid, 1_000, txn), TreeListener.NONE);
    }

    private void child(String parent) {
        apply(new Txn.Create(OpCode.CREATE, parent + "/child", null, Acl.OPEN, false, -1));
    }

    private void container(String path) {
        apply(new Txn.CreateContainer(path, null, Acl.OPEN, -1));
    }

    private void emptiedContainer(String path) {
        container(path);
        child(path);
        apply(new Txn.Delete(OpCode.DELETE, path + "/child"));
    }

    /** Runs one check, at that age of all znodes, until nothing is left. */
    private List<String> check(ContainerReaper reaper, long ageMillis) {
        long at = reaper.nextMillis();
        reaper.run(at, 1_000 + ageMillis, ROOM, this::delete);
        reaper.run(at + 1_000, 1_000 + ageMillis, ROOM, this::delete);
        return deleted;
    }

    @Test
    void aContainerGoesOnlyAfterItsLastChild() {
        container("/new");
        container("/full");
        child("/full");
        emptiedContainer("/emptied");
        assertThat(check(reaper(0), 1_000_000)).containsExactly("/emptied");
    }

    @Test
    void oneThatWasNeverUsedGoesAfterItsOwnLimit() {
        container("/new");
        assertThat(check(reaper(5_000), 5_000)).isEmpty();
        assertThat(check(reaper(5_000), 5_001)).containsExactly("/new");
    }

    @Test
    void aZnodeWithATtlGoesAfterItUnlessItHasChildren() {
        apply(new Txn.CreateTtl("/empty", null, Acl.OPEN, -1, 5_000));
        apply(new Txn.CreateTtl("/full", null, Acl.OPEN, -1, 5_000));
        child("/full");
        assertThat(check(reaper(0), 5_000)).isEmpty();
        assertThat(check(reaper(0), 5_001)).containsExactly("/empty");
    }

    @Test
    void itChecksOnceInEachIntervalAndDeletesAtItsRate() {
        for (int i = 0; i < 3; i++) {
            emptiedContainer("/c" + i);
        }
        ContainerReaper reaper = reaper(0);
        long due = START + CHECK_MILLIS;
        reaper.run(due - 1, 0, ROOM, this::delete);
        assertThat(deleted).isEmpty();
        reaper.run(due, 0, ROOM, this::delete);
        assertThat(deleted).hasSize(1);
        assertThat(reaper.nextMillis()).isEqualTo(due + 1);
        reaper.run(due + 90, 0, ROOM, this::delete);
        assertThat(deleted).hasSize(1);
        reaper.run(due + 210, 0, ROOM, this::delete);
        assertThat(deleted).hasSize(3);
        assertThat(reaper.nextMillis()).isEqualTo(due + CHECK_MILLIS);
    }

    @Test
    void aServerThatStopsLeadingForgetsWhatItHadFound() {
        emptiedContainer("/a");
        emptiedContainer("/b");
        ContainerReaper reaper = reaper(0);
        reaper.run(START + CHECK_MILLIS - 1, 0, ROOM, this::delete);
        reaper.run(START + CHECK_MILLIS, 0, ROOM, this::delete);
        reaper.pass(START + CHECK_MILLIS + 1);
        assertThat(reaper.nextMillis()).isEqualTo(START + 2 * CHECK_MILLIS);
        reaper.pass(START + 2 * CHECK_MILLIS);
        assertThat(reaper.nextMillis()).isEqualTo(START + 3 * CHECK_MILLIS);
        assertThat(deleted).hasSize(1);
    }

    /** Every znode is due, and the rate has no limit. So each examined znode is also deleted. */
    @ParameterizedTest
    @ValueSource(ints = {1_000, 10_000})
    void aTurnExaminesAsManyZnodesInALargeTreeAsInASmallOne(int count) {
        for (int i = 0; i < count; i++) {
            container("/c" + i);
            apply(new Txn.CreateTtl("/t" + i, null, Acl.OPEN, -1, 1));
        }
        ContainerReaper reaper =
                new ContainerReaper(
                        tree,
                        new ReplicaOptions.Containers(CHECK_MILLIS, Integer.MAX_VALUE, 1),
                        START);
        long now = START + CHECK_MILLIS;
        do {
            int before = deleted.size();
            reaper.run(now++, 2_000, ROOM, this::delete);
            // One turn may have the last containers and the first TTL znodes.
            assertThat(deleted.size() - before).isLessThan(2 * ContainerReaper.SLICE_ZNODES);
        } while (reaper.isSearching());
        assertThat(deleted).hasSize(2 * count).doesNotHaveDuplicates();
    }

    @Test
    void aCheckFindsTheRestAfterTheTreeHasChanged() {
        int count = 2 * ContainerReaper.SLICE_ZNODES;
        for (int i = 0; i < count; i++) {
            container("/c" + (1000 + i));
        }
        emptiedContainer("/last");
        ContainerReaper reaper = reaper(0);
        long due = START + CHECK_MILLIS;
        reaper.run(due, 0, ROOM, this::delete);
        assertThat(reaper.nextMillis()).isEqualTo(due + 1);
        for (int i = 0; i < count; i++) {
            apply(new Txn.Delete(OpCode.DELETE, "/c" + (1000 + i)));
        }
        reaper.run(due, 0, ROOM, this::delete);
        assertThat(deleted).containsExactly("/last");
        assertThat(reaper.isSearching()).isFalse();
    }

    @Test
    void aServerThatStopsLeadingEndsItsSearch() {
        for (int i = 0; i <= ContainerReaper.SLICE_ZNODES; i++) {
            container("/c" + i);
        }
        ContainerReaper reaper = reaper(0);
        reaper.run(START + CHECK_MILLIS, 0, ROOM, this::delete);
        assertThat(reaper.isSearching()).isTrue();
        reaper.pass(START + CHECK_MILLIS);
        assertThat(reaper.isSearching()).isFalse();
    }
}
