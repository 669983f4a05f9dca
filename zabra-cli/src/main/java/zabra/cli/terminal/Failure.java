package zabra.cli.terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import zabra.client.ClientException;
import zabra.json.JsonObject;
import zabra.storage.StorageException;

/**
 * Why a command has failed, without a stack trace. Its JSON has the same fields as the shell's.
 *
 * @param error the kind of failure, for programs: see docs/commands.md
 * @param path the znode of a refused request, or null
 */
public record Failure(String error, String path, String message) {
    /** The command could not do its work. */
    public static Failure failed(String message) {
        return new Failure("FAILED", null, message);
    }

    /** The arguments or the configuration are wrong. */
    public static Failure invalid(String message) {
        return new Failure("INVALID", null, message);
    }

    /** An exception that no command expects counts as a bug. */
    public static Failure of(Throwable thrown) {
        return switch (thrown) {
            case UncheckedIOException e -> of(e.getCause());
            case ClientException e -> new Failure(e.code().name(), e.path(), e.getMessage());
            case IOException e when e.getCause() instanceof ClientException cause ->
                    new Failure(cause.code().name(), cause.path(), text(e));
            case IOException e -> failed(text(e));
            case StorageException e -> failed(e.getMessage());
            default -> new Failure("INTERNAL", null, thrown.toString());
        };
    }

    public JsonObject json() {
        JsonObject json = new JsonObject().put("error", error);
        if (path != null) {
            json.put("path", path);
        }
        return json.put("message", message);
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
