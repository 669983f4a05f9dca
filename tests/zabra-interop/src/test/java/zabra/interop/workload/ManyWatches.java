package zabra.interop.workload;

import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/**
 * Thirty sessions set a standard watch on each znode. A run changes all, and waits for the events.
 */
final class ManyWatches implements Workload {
    private static final int WATCHERS = 30;
    private static final int IN_FLIGHT = 1_000;

    private final List<String> paths;
    private final List<ZooKeeper> sessions;
    private final Window events;

    ManyWatches(Sessions all, String root, int znodes) throws Exception {
        paths = all.createParent(root, znodes);
        sessions = all.first(WATCHERS + 1);
        events = new Window(WATCHERS * znodes);
    }

    @Override
    public void prepare() throws Exception {
        Watcher watcher =
                event ->
                        events.end(
                                event.getPath() == null
                                        ? KeeperException.Code.CONNECTIONLOSS.intValue()
                                        : 0);
        Sessions.inParallel(
                WATCHERS,
                session -> {
                    Window window = new Window(IN_FLIGHT);
                    for (String path : paths) {
                        window.begin();
                        events.begin();
                        sessions.get(session)
                                .exists(path, watcher, (code, _, _, _) -> window.end(code), null);
                    }
                    window.awaitAll();
                    return paths.size();
                });
    }

    @Override
    public double run() throws Exception {
        Window window = new Window(IN_FLIGHT);
        for (String path : paths) {
            window.begin();
            sessions.getLast()
                    .setData(path, new byte[100], -1, (code, _, _, _) -> window.end(code), null);
        }
        window.awaitAll();
        events.awaitAll();
        return WATCHERS * paths.size();
    }
}
