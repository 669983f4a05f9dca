package zabra.storage;

import java.io.IOException;

/** Runs before data is deleted or shortened. If it throws, the data stays as it is. */
@FunctionalInterface
public interface BeforeRemoval {
    void run() throws IOException;
}
