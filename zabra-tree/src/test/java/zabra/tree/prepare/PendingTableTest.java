package zabra.tree.prepare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PendingTableTest {
    private static final int PATHS = 300;

    private final PendingTable table = new PendingTable();

    private static PendingZnode znode(String path, int hash) {
        PendingZnode znode = new PendingZnode();
        znode.path = path;
        znode.pathHash = hash;
        return znode;
    }

    /** Hashes around 0 collide, and wrap around the table's end. */
    @ParameterizedTest
    @ValueSource(ints = {1, 8, 200, Integer.MAX_VALUE})
    void behavesLikeAMap(int hashMax) {
        SplittableRandom random = new SplittableRandom(hashMax);
        int[] hashes = random.ints(PATHS, -hashMax, hashMax).toArray();
        Map<String, PendingZnode> expected = new HashMap<>();
        for (int step = 1; step <= 20_000; step++) {
            int number = random.nextInt(PATHS);
            String path = "/" + number;
            PendingZnode known = expected.remove(path);
            assertThat(table.get(path, hashes[number])).isSameAs(known);
            if (known == null) {
                expected.put(path, znode(path, hashes[number]));
                table.add(expected.get(path));
            } else {
                table.remove(known);
            }
            assertThat(table.size()).isEqualTo(expected.size());
            if (step % 5_000 == 0) {
                table.clear();
                expected.clear();
            }
        }
    }

    @Test
    void refusesToRemoveAnotherZnodeWithTheSamePath() {
        table.add(znode("/a", 7));
        assertThatThrownBy(() -> table.remove(znode("/a", 7)))
                .isInstanceOf(IllegalStateException.class);
        assertThat(table.get("/a", 7)).isNotNull();
    }
}
