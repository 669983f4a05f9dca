package zabra.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

class ZnodeRankingsTest {
    private static final TreeOptions OPTIONS = new TreeOptions(true, false, true);
    private static final int ALL = Integer.MAX_VALUE;

    private final DataTree tree = new DataTree(OPTIONS);

    private void apply(Txn txn) {
        tree.apply(new LoggedTxn(7, 0, tree.lastZxid() + 1, 0, txn), TreeListener.NONE);
    }

    private void create(String path, int bytes, int parentCounter) {
        apply(
                new Txn.Create(
                        OpCode.CREATE,
                        path,
                        Slice.of(new byte[bytes]),
                        Acl.OPEN,
                        false,
                        parentCounter));
    }

    @Test
    void theNextZnodeMovesUpWhenTheLargestIsDeleted() {
        create("/a", 20_001, -1);
        create("/b", 40_001, -1);
        create("/c", 30_001, -1);
        assertThat(tree.largestZnodes(ZnodeMeasure.DATA_BYTES, 1))
                .containsExactly(new Ranked<>("/b", 40_001));

        apply(new Txn.Delete(OpCode.DELETE, "/b"));
        assertThat(tree.largestZnodes(ZnodeMeasure.DATA_BYTES, 1))
                .containsExactly(new Ranked<>("/c", 30_001));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void rankingsMatchAFullScanAfterRandomChangesAndAfterALoad(long seed) {
        Random random = new Random(seed);
        for (int step = 1; step <= 400; step++) {
            String path = randomPath(random);
            int bytes = random.nextInt(2 * ZnodeRankings.DATA_BYTES_MIN);
            switch (random.nextInt(6)) {
                case 0 -> apply(new Txn.Delete(OpCode.DELETE, path));
                case 1 ->
                        apply(
                                new Txn.SetData(
                                        OpCode.SET_DATA,
                                        step % 4 == 0 ? "/" : path,
                                        step % 3 == 0 ? null : Slice.of(new byte[bytes]),
                                        step));
                default ->
                        create(path, bytes, random.nextInt(2 * ZnodeRankings.SEQUENCE_COUNTER_MIN));
            }
            if (step % 20 == 0) {
                DataTree loaded = new DataTree(OPTIONS);
                tree.accept(loaded.load(tree.lastZxid()));
                for (ZnodeMeasure measure : ZnodeMeasure.values()) {
                    assertThat(scan(measure))
                            .containsExactlyInAnyOrderElementsOf(tree.largestZnodes(measure, ALL))
                            .containsExactlyInAnyOrderElementsOf(
                                    loaded.largestZnodes(measure, ALL));
                }
            }
        }
    }

    /** Three of these names make a ranked list. */
    private static String randomPath(Random random) {
        String name = "/" + "n".repeat(ZnodeRankings.CHILD_LIST_BYTES_MIN / 3) + random.nextInt(5);
        String parent = "/" + random.nextInt(2);
        return List.of(name, parent, parent + name, parent + name).get(random.nextInt(4));
    }

    private List<Ranked<String>> scan(ZnodeMeasure measure) {
        List<Ranked<String>> found = new ArrayList<>();
        tree.accept(
                new EmptyVisitor() {
                    @Override
                    public void znode(ZnodeRecord record) {
                        String path = record.pathLength == 0 ? "/" : record.path();
                        ZnodeView view = new ZnodeView();
                        tree.find(path, view);
                        switch (measure) {
                            case DATA_BYTES ->
                                    add(path, view.dataLength(), ZnodeRankings.DATA_BYTES_MIN);
                            case CHILD_LIST_BYTES ->
                                    add(
                                            path,
                                            view.childNameBytes() + 4L * view.childCount(),
                                            ZnodeRankings.CHILD_LIST_BYTES_MIN);
                            case SEQUENCE_COUNTER ->
                                    add(
                                            path,
                                            view.storedCversion(),
                                            ZnodeRankings.SEQUENCE_COUNTER_MIN);
                        }
                    }

                    private void add(String path, long amount, int floor) {
                        if (amount >= floor) {
                            found.add(new Ranked<>(path, amount));
                        }
                    }
                });
        return found;
    }
}
