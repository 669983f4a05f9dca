package zabra.storage;

import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.NotLinkException;
import java.util.Locale;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * Says in words what went wrong with a file or a connection. Many exceptions say that only by their
 * class, whose name means nothing to a user.
 */
public final class FailureText {
    /** How the text of an exception begins when another one quotes it. */
    private static final Pattern CLASS_NAME =
            Pattern.compile("\\b(?:[a-z][a-z0-9]*\\.){2,}[A-Z][\\w$]*(?:Exception|Error): ");

    /** Causes can form a circle. */
    private static final int CAUSES_MAX = 10;

    private FailureText() {}

    /** Also mends a message that quotes its cause. */
    public static String of(Throwable failure) {
        return CLASS_NAME.matcher(text(failure, CAUSES_MAX)).replaceAll("");
    }

    private static String text(Throwable failure, int causesLeft) {
        String message = failure.getMessage();
        Throwable cause = causesLeft == 0 ? null : failure.getCause();
        return switch (failure) {
            case FileSystemException e when e.getFile() != null -> e.getFile() + ": " + reason(e);
            case UnknownHostException _ when message != null -> "unknown host " + message;
            case CharacterCodingException _ -> "the text is not UTF-8";
            case Throwable _ when message == null ->
                    cause == null || failure instanceof ConnectException
                            ? reason(failure)
                            : text(cause, causesLeft - 1);
            default -> cause == null ? message : quoting(message, cause, causesLeft - 1);
        };
    }

    private static String quoting(String message, Throwable cause, int causesLeft) {
        String words = text(cause, causesLeft);
        if (message.contains(cause.toString())) {
            return message.replace(cause.toString(), words);
        }
        String quoted = String.valueOf(cause.getMessage());
        return !message.contains(words)
                        && (message.equals(quoted) || message.endsWith(": " + quoted))
                ? message.substring(0, message.length() - quoted.length()) + words
                : message;
    }

    private static String reason(Throwable failure) {
        return switch (failure) {
            case FileSystemException e when e.getReason() != null -> e.getReason();
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _ -> "no such file or directory";
            case NotDirectoryException _ -> "not a directory";
            case FileAlreadyExistsException _ -> "exists, and is no directory";
            case DirectoryNotEmptyException _ -> "the directory is not empty";
            case FileSystemLoopException _ -> "the links form a loop";
            case NotLinkException _ -> "not a link";
            case EOFException _ -> "the data ends early";
            case ConnectException e when !(e.getCause() instanceof UnresolvedAddressException) ->
                    "cannot connect";
            case ConnectException _, UnresolvedAddressException _ -> "unknown host";
            case ClosedChannelException _ -> "the file or connection is closed";
            case SocketTimeoutException _, TimeoutException _ -> "no answer in time";
            default -> words(failure.getClass().getSimpleName());
        };
    }

    /** The last resort: {@code ReadOnlyFileSystemException} becomes "read only file system". */
    private static String words(String name) {
        return name.replaceFirst("^IOException$", "input or output failed")
                .replaceFirst("Exception$", "")
                .replaceAll("(?<=[a-z])(?=[A-Z])", " ")
                .toLowerCase(Locale.ROOT);
    }
}
