package zabra.storage;

import java.io.IOException;

/** Work on a disk. */
@FunctionalInterface
public interface DiskCall<T> {
    T call() throws IOException;
}
