package zabra.storage;

import java.io.IOException;
import java.util.Optional;

/** Runs before data is deleted or shortened. If it throws, the data stays as it is. */
@FunctionalInterface
public interface BeforeRemoval {
    /** A log file that will keep only its bytes before {@code end}. */
    record ShortenedLog(String file, long end) {}

    /**
     * @param shortened empty if only whole files will be deleted
     */
    void run(Optional<ShortenedLog> shortened) throws IOException;
}
