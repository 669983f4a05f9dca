package zabra.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Pattern;

/** A disk has no room for more bytes or more files. The operation may be tried again. */
public final class NoRoomException extends IOException {

    private static final long serialVersionUID = 1L;

    private static final Pattern QUOTA = Pattern.compile("(?i)[qc]uota");

    private final boolean quota;

    /**
     * @param quota whether the user's quota is used up. The free space does not show that
     */
    NoRoomException(String message, boolean quota, Throwable cause) {
        super(message, cause);
        this.quota = quota;
    }

    /**
     * Java gives only the text of an error, in the language of the locale.
     *
     * @param error that text; may be null
     * @return empty if the error is not a lack of room
     */
    static Optional<IOException> from(Path file, String error, IOException cause) {
        boolean quota = error != null && QUOTA.matcher(error).find();
        return quota || (error != null && isFull(error))
                ? Optional.of(new NoRoomException(file + ": " + error, quota, cause))
                : Optional.empty();
    }

    private static boolean isFull(String error) {
        // Linux answers each write to this device as a full disk does.
        try (FileChannel full = FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE)) {
            full.write(ByteBuffer.allocate(1));
            return false;
        } catch (IOException e) {
            return error.equals(e.getMessage()) || error.contains("No space left");
        }
    }

    boolean isQuota() {
        return quota;
    }

    /** Whether the failure is a lack of room, or follows from one. */
    public static boolean isCauseOf(Throwable failure) {
        return failure != null
                && (failure instanceof NoRoomException || isCauseOf(failure.getCause()));
    }
}
