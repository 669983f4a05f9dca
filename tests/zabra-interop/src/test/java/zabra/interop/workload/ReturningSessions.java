package zabra.interop.workload;

import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** A run ends when each session has read a znode. It fails if a session has expired. */
final class ReturningSessions implements Workload {
    private final List<ZooKeeper> readers;
    private final Window reads;

    ReturningSessions(Sessions sessions, int count) throws Exception {
        readers = sessions.first(count);
        reads = new Window(count);
    }

    @Override
    public double run() throws Exception {
        for (ZooKeeper session : readers) {
            reads.begin();
            read(session);
        }
        reads.awaitAll();
        return readers.size();
    }

    private void read(ZooKeeper session) {
        session.exists(
                "/",
                false,
                (code, _, _, _) -> {
                    if (code == KeeperException.Code.CONNECTIONLOSS.intValue()) {
                        read(session);
                    } else {
                        reads.end(code);
                    }
                },
                null);
    }
}
