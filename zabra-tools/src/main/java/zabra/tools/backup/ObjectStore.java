package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.storage.DurableFiles;
import zabra.tools.s3.Retries;

/** Holds named objects. An object appears completely or not at all. Thread-safe. */
public interface ObjectStore {
    static boolean isRemote(String place) {
        return place.contains("://");
    }

    /** Opens a directory, or {@code s3://BUCKET/PREFIX} with the settings in the environment. */
    static ObjectStore open(String place, Map<String, String> environment) throws IOException {
        return open(place, environment, Retries.few(_ -> {}));
    }

    /** The same, for a caller that chooses how long to wait for an S3 store that is away. */
    static ObjectStore open(String place, Map<String, String> environment, Retries retries)
            throws IOException {
        return isRemote(place)
                ? new S3Store(place, environment, retries)
                : new DirectoryStore(Path.of(place));
    }

    /** Returns a warning if the store is a directory that its file system cannot sync. */
    static Optional<String> syncWarning(String place) {
        try {
            return isRemote(place) ? Optional.empty() : DurableFiles.syncWarning(Path.of(place));
        } catch (IOException e) {
            // The first use of the store reports this failure, and a continuous backup waits.
            return Optional.empty();
        }
    }

    /** Whether a directory has series, or is one. */
    static boolean isStore(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .anyMatch(name -> Series.isName(name) || Piece.parse(name).isPresent());
        }
    }

    /** Takes the entries of a listing. */
    interface Visitor<T> {
        void visit(T entry) throws IOException;
    }

    /** An object in a listing, and its length. */
    record Entry(String key, long bytes) {}

    /**
     * Visits the objects whose keys begin with the prefix, those of each series in ascending order.
     * It holds only some thousands of them at a time. The visitor may use and change the store.
     *
     * @throws PartialListing at the end, if it cannot list some of the series
     */
    void scanSizes(String prefix, Visitor<Entry> visitor) throws IOException;

    /** The same with only the keys. */
    default void scan(String prefix, Visitor<String> visitor) throws IOException {
        scanSizes(prefix, entry -> visitor.visit(entry.key()));
    }

    /** The same keys, for a prefix that has few. */
    default List<String> list(String prefix) throws IOException {
        List<String> keys = new ArrayList<>();
        scan(prefix, keys::add);
        return keys;
    }

    /** Describes an object of the series that is listed, but is archived and cannot be read. */
    default Optional<String> findArchived(String series) throws IOException {
        return Optional.empty();
    }

    /** The object is durable when this returns. */
    void put(String key, ByteBuffer bytes) throws IOException;

    default void put(String key, byte[] bytes) throws IOException {
        put(key, ByteBuffer.wrap(bytes));
    }

    boolean exists(String key) throws IOException;

    /**
     * Downloads an object.
     *
     * @throws java.nio.file.NoSuchFileException if the object is absent
     * @throws java.nio.file.FileSystemException if the store works, but does not give this object
     */
    byte[] get(String key) throws IOException;

    /** An absent object is no error. A power cut may bring the object back until {@link #sync}. */
    void delete(String key) throws IOException;

    /** Makes all that a listing of the series shows durable, even if a killed process did it. */
    default void sync(String series) throws IOException {}

    /** The full name of an object, for messages. */
    String describe(String key);

    /** The last part of its address. That names the series, if the store is only one series. */
    default String name() throws IOException {
        return describe("").replaceAll("/$|^.*/(?=.)", "");
    }
}
