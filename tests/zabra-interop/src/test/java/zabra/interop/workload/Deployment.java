package zabra.interop.workload;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * Fifty instances start each second. Each registers with an ephemeral znode, and lists all
 * instances again after each change. A run ends when each instance knows all others, and returns
 * the number of lists. The instances stay, so the workload runs only once.
 */
final class Deployment implements Workload {
    private static final long START_PAUSE_NANOS = 20_000_000;

    private final Sessions sessions;
    private final String path;
    private final int instances;
    private final Window incomplete;
    private final AtomicLong lists = new AtomicLong();

    Deployment(Sessions sessions, String path, int instances) throws Exception {
        this.sessions = sessions;
        this.path = path;
        this.instances = instances;
        incomplete = new Window(instances);
        sessions.createParent(path, 0);
    }

    @Override
    public double run() throws Exception {
        for (int i = 0; i < instances; i++) {
            incomplete.begin();
            new Instance(sessions.another()).start(i);
            LockSupport.parkNanos(START_PAUSE_NANOS);
        }
        incomplete.awaitAll();
        return lists.get();
    }

    private final class Instance implements Watcher {
        private final ZooKeeper session;
        private final AtomicBoolean ended = new AtomicBoolean();

        Instance(ZooKeeper session) {
            this.session = session;
        }

        void start(int number) {
            session.create(
                    "%s/instance-%04d.example.net_8098".formatted(path, number),
                    new byte[100],
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    CreateMode.EPHEMERAL,
                    (code, _, _, _) -> {
                        if (code == 0) {
                            list();
                        } else {
                            end(code);
                        }
                    },
                    null);
        }

        @Override
        public void process(WatchedEvent event) {
            if (event.getType() == Event.EventType.NodeChildrenChanged) {
                list();
            }
        }

        private void list() {
            session.getChildren(
                    path,
                    this,
                    (code, _, _, names) -> {
                        lists.incrementAndGet();
                        if (code != 0 || names.size() == instances) {
                            end(code);
                        }
                    },
                    null);
        }

        private void end(int code) {
            if (!ended.getAndSet(true)) {
                incomplete.end(code);
            }
        }
    }
}
