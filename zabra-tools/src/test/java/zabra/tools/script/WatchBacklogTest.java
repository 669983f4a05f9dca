package zabra.tools.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.Znode;
import zabra.protocol.Stat;
import zabra.tools.script.WatchLine.Change;
import zabra.tools.script.WatchLine.Event;

final class WatchBacklogTest {
    private final WatchBacklog backlog = new WatchBacklog();

    private static Znode znode(int version, int bytes) {
        return new Znode(null, new Stat(1, version, 0, 0, version, 0, 0, 0, bytes, 0, 1));
    }

    private List<WatchLine> take(long count) {
        return Stream.generate(backlog::poll).limit(count).takeWhile(Objects::nonNull).toList();
    }

    @Test
    void largeValuesAreMergedAndCounted() {
        for (int i = 1; i <= 100; i++) {
            backlog.add(new Change(Event.CHANGED, "/a", znode(i, 1 << 20), 0), true);
        }
        assertThat(take(100))
                .hasSize(17)
                .last()
                .isEqualTo(new Change(Event.CHANGED, "/a", znode(100, 1 << 20), 83));
    }

    @Test
    void znodesThatComeAndGoLeaveOnlyAGap() {
        for (int i = 0; i < 50_000; i++) {
            backlog.add(new Change(Event.CREATED, "/" + i, znode(0, 0), 0), false);
            backlog.add(new Change(Event.DELETED, "/" + i, null, 0), true);
        }
        assertThat(take(100_000))
                .hasSize(WatchBacklog.LINES_MAX + 1)
                .last()
                .isInstanceOf(WatchLine.Gap.class);
    }

    @Test
    void unreadableZnodesWithoutRoomLeaveAGap() {
        for (int i = 0; i < 2 * WatchBacklog.LINES_MAX; i++) {
            backlog.add(new WatchLine.Unreadable("/" + i));
        }
        assertThat(take(100_000))
                .hasSize(WatchBacklog.LINES_MAX + 1)
                .last()
                .isEqualTo(new WatchLine.Gap("you may not read some znodes"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aSlowReaderEndsWithTheTrueTree(int seed) {
        Random random = new Random(seed);
        Map<String, Znode> tree = new HashMap<>();
        Map<String, Znode> copy = new HashMap<>();
        for (int i = 0; i < 30_000; i++) {
            String path = "/" + random.nextInt(200);
            boolean existed = tree.containsKey(path);
            if (existed && random.nextInt(3) == 0) {
                tree.remove(path);
                backlog.add(new Change(Event.DELETED, path, null, 0), true);
            } else {
                tree.put(path, znode(i, 0));
                Event event = existed ? Event.CHANGED : Event.CREATED;
                backlog.add(new Change(event, path, tree.get(path), 0), existed);
            }
            apply(take(random.nextInt(2)), copy);
        }
        apply(take(WatchBacklog.LINES_MAX + 201), copy);
        assertThat(copy).isEqualTo(tree);
    }

    private static void apply(List<WatchLine> lines, Map<String, Znode> copy) {
        for (WatchLine line : lines) {
            if (line instanceof Change change) {
                if (change.event() != Event.CREATED) {
                    assertThat(copy).containsKey(change.path());
                }
                copy.compute(change.path(), (_, _) -> change.znode());
            }
        }
    }
}
