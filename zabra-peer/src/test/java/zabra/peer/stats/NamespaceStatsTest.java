package zabra.peer.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

final class NamespaceStatsTest {
    private final NamespaceStats stats = new NamespaceStats();
    private final DataTree tree = new DataTree(TreeOptions.DEFAULT);

    private static byte[] record(String path) {
        return new JuteWriter().writeString(path).writeInt(7).toByteArray();
    }

    private void add(String path, int bytes) {
        stats.add(OpCode.CREATE, record(path), 0, bytes, tree);
    }

    @Test
    void countsBytesByTheFirstName() {
        add("/app", 5);
        add("/app/config/x", 7);
        add("/application", 1);
        add("/", 100);
        assertThat(stats.all()).containsOnlyKeys("app", "application");
        assertThat(stats.all().get("app").total()).isEqualTo(12);
        assertThat(stats.all().get("app").count()).isEqualTo(2);
    }

    @Test
    void takesTheFirstPathOfAMulti() {
        JuteWriter multi = new JuteWriter();
        new MultiHeader(1, false, -1).write(multi);
        multi.writeString("/zookeeper/x");
        stats.add(OpCode.MULTI, multi.toByteArray(), 0, 3, tree);
        stats.add(OpCode.SYNC, record("/s"), 0, 3, tree);
        assertThat(stats.all()).containsOnlyKeys("zookeeper");
    }

    @Test
    void tellsAHundredNamesApart() {
        for (int i = 0; i < 1000; i++) {
            add("/name" + i, 1);
            add("/name0/x", 1);
        }
        assertThat(stats.all()).hasSize(101);
        assertThat(stats.all().get("name0").count()).isEqualTo(1001);
        assertThat(stats.all().get("others").count()).isEqualTo(900);
    }

    @Test
    void estimatesWhereThereAreMany() {
        for (int i = 0; i < 1_000_000; i++) {
            add(i % 4 == 0 ? "/seldom" : "/often", 3);
        }
        assertThat(stats.all().get("seldom").count()).isBetween(249_000L, 251_000L);
        assertThat(stats.all().get("often").total()).isBetween(2_240_000L, 2_260_000L);
    }

    @Test
    void bearsWhatIsNoPath() {
        byte[] whole = record("/zookeeper/x");
        for (int length = 0; length < whole.length; length++) {
            stats.add(OpCode.DELETE, Arrays.copyOf(whole, length), 0, 1, tree);
        }
        byte[] wrong = record("/zookeeper/x");
        for (byte high : new byte[] {-1, 127, 1}) {
            wrong[0] = high;
            stats.add(OpCode.DELETE, wrong, 0, 1, tree);
        }
        assertThat(stats.all().keySet()).containsExactly("zookeeper");
    }

    @Test
    void keepsNeitherLongNamesNorThoseOfMissingZnodes() {
        add("/" + "n".repeat(NamespaceStats.NAME_BYTES_MAX + 1), 1);
        add("/missing/child", 1);
        stats.add(OpCode.EXISTS, record("/mistyped"), 0, 1, tree);
        assertThat(stats.all()).containsOnlyKeys("others");
    }
}
