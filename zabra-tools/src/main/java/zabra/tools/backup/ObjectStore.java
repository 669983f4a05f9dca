package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Holds named objects. An object appears completely or not at all. Thread-safe. */
public interface ObjectStore {
    static boolean isRemote(String place) {
        return place.contains("://");
    }

    /** Opens a directory, or {@code s3://BUCKET/PREFIX} with the settings in the environment. */
    static ObjectStore open(String place, Map<String, String> environment) throws IOException {
        return isRemote(place)
                ? new S3Store(place, environment)
                : new DirectoryStore(Path.of(place));
    }

    /** The keys that begin with the prefix. */
    List<String> list(String prefix) throws IOException;

    /** The object is durable when this returns. */
    void put(String key, ByteBuffer bytes) throws IOException;

    default void put(String key, byte[] bytes) throws IOException {
        put(key, ByteBuffer.wrap(bytes));
    }

    boolean exists(String key) throws IOException;

    byte[] get(String key) throws IOException;

    void delete(String key) throws IOException;

    /** The full name of an object, for messages. */
    String describe(String key);
}
