package zabra.interop.workload;

import java.util.List;
import java.util.SplittableRandom;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/** A znode of 3 MB changes, and 100 watchers read it. The next change waits for all of them. */
final class LargeReads implements Workload {
    private static final int WATCHERS = 100;

    private final String path;
    private final List<ZooKeeper> watchers;
    private final int changes;
    private final byte[] data = new byte[3_000_000];
    private final SplittableRandom random = new SplittableRandom(1);
    private final Window reads = new Window(WATCHERS);

    LargeReads(Sessions sessions, String path, int changes) throws Exception {
        this.path = path;
        this.changes = changes;
        sessions.createParent(path, 0);
        watchers = sessions.first(WATCHERS);
        for (ZooKeeper session : watchers) {
            session.exists(path, watcher(session));
        }
    }

    private Watcher watcher(ZooKeeper session) {
        return _ ->
                session.getData(
                        path, watcher(session), (code, _, _, got, _) -> check(code, got), null);
    }

    private void check(int code, byte[] got) {
        boolean wrong =
                code == 0
                        && (got.length != data.length
                                || got[got.length - 1] != data[got.length - 1]);
        reads.end(wrong ? KeeperException.Code.DATAINCONSISTENCY.intValue() : code);
    }

    @Override
    public double run() throws Exception {
        for (int change = 0; change < changes; change++) {
            random.nextBytes(data);
            for (int i = 0; i < WATCHERS; i++) {
                reads.begin();
            }
            watchers.getFirst().setData(path, data, -1);
            reads.awaitAll();
        }
        return changes * WATCHERS;
    }
}
