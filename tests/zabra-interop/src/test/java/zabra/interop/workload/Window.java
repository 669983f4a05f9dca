package zabra.interop.workload;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;

/** Limits the asynchronous requests in flight, and fails if one of them fails. */
final class Window {
    private static final int TIMEOUT_MINUTES = 5;

    private final int size;
    private final Semaphore free;
    private volatile int error;

    Window(int size) {
        this.size = size;
        free = new Semaphore(size);
    }

    void begin() throws InterruptedException, KeeperException {
        acquire(1);
    }

    /** Takes the result code of a request. Any thread. */
    void end(int code) {
        if (code != 0) {
            error = code;
        }
        free.release();
    }

    void awaitAll() throws InterruptedException, KeeperException {
        acquire(size);
        free.release(size);
    }

    private void acquire(int count) throws InterruptedException, KeeperException {
        if (!free.tryAcquire(count, TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
            throw new KeeperException.OperationTimeoutException();
        }
        if (error != 0) {
            throw KeeperException.create(KeeperException.Code.get(error));
        }
    }
}
