package zabra.storage;

import java.io.IOException;
import java.util.List;

/**
 * The files of one directory, as little of a file system as the log and snapshots need: the port
 * that the real and the simulated disk implement. Names are plain file names.
 *
 * <p>What a crash leaves: bytes are safe after {@link DiskFile#sync}; a created, renamed or deleted
 * name is safe after {@link #syncDirectory}. Anything else may be there in full, in part, or not at
 * all. Not thread-safe per file; different files may be used by different threads.
 */
public interface Disk {
    /** The names of the files in the directory, sorted. */
    List<String> list() throws IOException;

    /** Whether a file of this name exists. */
    boolean exists(String name) throws IOException;

    /** The length in bytes. */
    long size(String name) throws IOException;

    /** Last change, milliseconds since the Unix epoch. */
    long modifiedMillis(String name) throws IOException;

    /** Opens an existing file for reading and writing, or creates an empty one. */
    DiskFile open(String name) throws IOException;

    /** As {@link #open}, but other users of the machine cannot read a new file. */
    default DiskFile openClosedToOthers(String name) throws IOException {
        return open(name);
    }

    /** Opens for reading; fails where it does not exist. */
    DiskFile openForRead(String name) throws IOException;

    /** Renames over an existing file, atomically. */
    void rename(String from, String to) throws IOException;

    /**
     * Gives a file a second name, as a hard link. Returns false if this disk cannot do that. {@link
     * #syncDirectory} makes the name durable.
     */
    default boolean link(String existing, String name) throws IOException {
        return false;
    }

    void delete(String name) throws IOException;

    /** Makes created, renamed and deleted names durable. */
    void syncDirectory() throws IOException;

    /** Bytes that can still be written here. */
    long freeBytes() throws IOException;

    /** The size of the volume; the largest number if that is unknown. */
    default long totalBytes() {
        return Long.MAX_VALUE;
    }

    /** Equal for two directories that take their room from one volume. */
    default Object volume() {
        return this;
    }

    /**
     * Gives the room of whole blocks of a file back, so that they read as zeros. A sync of the file
     * makes that durable. Returns false if this disk cannot do that, or if the file has a second
     * name.
     */
    default boolean makeHole(String name, long from, long to) throws IOException {
        return false;
    }

    /** How people find the file, for messages; the directory for the empty name. */
    String describe(String name);
}
