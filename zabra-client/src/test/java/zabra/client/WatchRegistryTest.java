package zabra.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import zabra.protocol.SetWatches;

final class WatchRegistryTest {
    private final WatchRegistry watches = new WatchRegistry();
    private final Watcher one = _ -> {};
    private final Watcher two = _ -> {};

    private static WatchEvent event(WatchEvent.Type type, String path) {
        return new WatchEvent(type, path, 1);
    }

    @Test
    void aWatchFiresOnce() {
        watches.add(WatchRegistry.Table.DATA, "/a", one);
        watches.add(WatchRegistry.Table.CHILD, "/a", one);
        watches.add(WatchRegistry.Table.CHILD, "/a", two);
        assertThat(watches.fire(event(WatchEvent.Type.DATA_CHANGED, "/a"))).containsExactly(one);
        assertThat(watches.fire(event(WatchEvent.Type.DATA_CHANGED, "/a"))).isEmpty();
        assertThat(watches.fire(event(WatchEvent.Type.DELETED, "/a"))).containsExactly(one, two);
    }

    @Test
    void aPersistentOneStaysAndARecursiveOneSeesAllBelow() {
        watches.add(WatchRegistry.Table.PERSISTENT, "/a", one);
        watches.add(WatchRegistry.Table.RECURSIVE, "/", two);
        for (int i = 0; i < 2; i++) {
            assertThat(watches.fire(event(WatchEvent.Type.CREATED, "/a")))
                    .containsExactly(one, two);
            assertThat(watches.fire(event(WatchEvent.Type.CREATED, "/a/b"))).containsExactly(two);
            assertThat(watches.fire(event(WatchEvent.Type.CHILDREN_CHANGED, "/a")))
                    .containsExactly(one);
        }
    }

    @Test
    void whatIsRemovedIsTold() {
        watches.add(WatchRegistry.Table.EXIST, "/a", one);
        watches.add(WatchRegistry.Table.PERSISTENT, "/a", one);
        assertThat(watches.remove("/a", WatchKind.CHILDREN)).isEmpty();
        assertThat(watches.remove("/a", WatchKind.ANY))
                .containsExactly(WatchKind.DATA, WatchKind.PERSISTENT);
        assertThat(watches.remove("/a", WatchKind.ANY)).isEmpty();
    }

    @Test
    void manyAreSetAgainInSeveralRequests() {
        String long1 = "/" + "x".repeat(100_000);
        String long2 = "/" + "y".repeat(100_000);
        watches.add(WatchRegistry.Table.DATA, long1, one);
        watches.add(WatchRegistry.Table.CHILD, long2, one);
        watches.add(WatchRegistry.Table.RECURSIVE, "/a", one);
        List<SetWatches> requests = watches.requests(9, UnaryOperator.identity());
        assertThat(requests).hasSize(2);
        assertThat(requests.getFirst().data()).containsExactly(long1);
        assertThat(requests.getLast().child()).containsExactly(long2);
        assertThat(requests.getLast().persistentRecursive()).containsExactly("/a");
        assertThat(requests.getLast().relativeZxid()).isEqualTo(9);
    }
}
