package zabra.interop.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.ZooKeeper;

/**
 * Sends a small read to one server after the other, from {@link #prepare} until {@link #run}. That
 * returns the 99th percentile of their times, in milliseconds.
 */
final class Bystander implements Workload {
    private static final long PAUSE_NANOS = 5_000_000;

    private final List<ZooKeeper> readers;
    private FutureTask<Double> result;
    private volatile boolean reading;

    Bystander(Sessions sessions, int servers) throws Exception {
        readers = sessions.first(servers);
    }

    @Override
    public void prepare() {
        reading = true;
        result = new FutureTask<>(this::read);
        Thread.ofPlatform().daemon().start(result);
    }

    private double read() throws Exception {
        List<Long> nanos = new ArrayList<>();
        do {
            long start = System.nanoTime();
            readers.get(nanos.size() % readers.size()).getData("/", false, null);
            nanos.add(System.nanoTime() - start);
            LockSupport.parkNanos(PAUSE_NANOS);
        } while (reading);
        nanos.sort(null);
        return nanos.get(nanos.size() * 99 / 100) / 1e6;
    }

    @Override
    public double run() throws Exception {
        reading = false;
        return result.get();
    }
}
