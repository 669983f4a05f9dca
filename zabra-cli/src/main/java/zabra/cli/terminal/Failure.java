package zabra.cli.terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import zabra.storage.StorageException;

/** The message for a user when a command fails: one line, without a stack trace. */
public final class Failure {
    private Failure() {}

    /**
     * What went wrong, in words.
     *
     * @throws Exception {@code failure} itself where it is a fault of ours, which only its stack
     *     trace explains
     */
    public static String text(Exception failure) throws Exception {
        return switch (failure) {
            case UncheckedIOException e -> text(e.getCause());
            case IOException e -> text(e);
            case StorageException e -> e.getMessage();
            default -> throw failure;
        };
    }

    /** What went wrong with a file or a connection, in words. */
    public static String text(IOException failure) {
        return switch (failure) {
            case FileSystemException e -> e.getFile() + ": " + reason(e);
            case UnknownHostException e -> "unknown host " + e.getMessage();
            default -> failure.getMessage() == null ? failure.toString() : failure.getMessage();
        };
    }

    /** Some exceptions of the file system say it by their class alone. */
    private static String reason(FileSystemException failure) {
        if (failure.getReason() != null) {
            return failure.getReason();
        }
        return switch (failure) {
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _ -> "no such file or directory";
            case NotDirectoryException _ -> "not a directory";
            case FileAlreadyExistsException _ -> "exists, and is no directory";
            default -> failure.getClass().getSimpleName();
        };
    }
}
