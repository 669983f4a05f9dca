package zabra.tools.s3;

import java.io.IOException;
import java.util.Map;
import zabra.tools.library.LibraryLoader;

/** An S3 bucket. No message of its failures contains a secret. Thread-safe. */
public interface Bucket {
    /** Takes the objects of a listing. The storage class is empty if the store names none. */
    interface Visitor {
        void visit(String key, long bytes, String storageClass) throws IOException;
    }

    /** Creates buckets. The class that does so is not on the class path. */
    interface Opener {
        Bucket open(String name, Map<String, String> environment, Retries retries)
                throws IOException;
    }

    /** Checks the settings, and finds the first key. It sends nothing to the store. */
    static Bucket open(String name, Map<String, String> environment, Retries retries)
            throws IOException {
        return LibraryLoader.load(
                        Opener.class,
                        "zabra.tools.s3.sdk.SdkOpener",
                        "s3/aws-sdk.jar",
                        "software.amazon")
                .open(name, environment, retries);
    }

    /** Lists the objects whose keys begin with the prefix. The store chooses the order. */
    void list(String prefix, Visitor visitor) throws IOException;

    void put(String key, byte[] content) throws IOException;

    /**
     * Downloads an object.
     *
     * @throws java.nio.file.NoSuchFileException if there is no such object
     * @throws java.nio.file.AccessDeniedException if the store refuses to give this object
     */
    byte[] get(String key) throws IOException;

    /** The object may be absent. */
    void delete(String key) throws IOException;

    /** The full name of an object, for messages. */
    String describe(String key);
}
