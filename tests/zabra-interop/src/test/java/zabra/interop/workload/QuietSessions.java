package zabra.interop.workload;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.ZooKeeper;

/** Fifty sessions only send pings, except for one write a second. */
final class QuietSessions implements Workload {
    private static final int SESSIONS = 50;

    private final List<ZooKeeper> writers;
    private final String path;
    private final int seconds;

    QuietSessions(Sessions sessions, String path, int seconds) throws Exception {
        this.path = path;
        this.seconds = seconds;
        sessions.createParent(path, 0);
        writers = sessions.first(SESSIONS);
    }

    @Override
    public double run() throws Exception {
        for (int second = 0; second < seconds; second++) {
            writers.get(second % SESSIONS).setData(path, new byte[100], -1);
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
        }
        return seconds;
    }
}
