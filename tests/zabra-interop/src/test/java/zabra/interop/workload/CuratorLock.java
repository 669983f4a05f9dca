package zabra.interop.workload;

import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

/** Four sessions compete for an InterProcessMutex, for some seconds. */
final class CuratorLock implements Workload {
    private static final int CONTENDERS = 4;

    private final List<InterProcessMutex> mutexes = new ArrayList<>();
    private final long nanos;

    CuratorLock(Sessions sessions, String path, int seconds) throws InterruptedException {
        nanos = seconds * 1_000_000_000L;
        for (int i = 0; i < CONTENDERS; i++) {
            mutexes.add(new InterProcessMutex(sessions.curator(i), path));
        }
    }

    @Override
    public double run() throws Exception {
        long start = System.nanoTime();
        return (double)
                Sessions.inParallel(
                        CONTENDERS,
                        session -> {
                            long count = 0;
                            for (; System.nanoTime() - start < nanos; count++) {
                                mutexes.get(session).acquire();
                                mutexes.get(session).release();
                            }
                            return count;
                        });
    }
}
