package zabra.peer.access;

import java.util.Optional;
import java.util.regex.Pattern;
import zabra.protocol.Paths;

/** Reads a path as a person types it, in a command or the console, and finds mistakes in it. */
public final class TypedPath {
    private static final Pattern WILDCARD = Pattern.compile("[*?]|\\[.*]|\\{.*}|/\\.\\.\\.$");
    private static final Pattern LIST = Pattern.compile("[,;:| ]/|[,;]");
    private static final Pattern STRAY = Pattern.compile("[#\"'\\p{Pi}\\p{Pf}\\p{Cf}]|\\p{Z}$");

    private TypedPath() {}

    /**
     * Returns the path of a znode. The text may end with a slash, like that of a directory.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static String parse(String text) {
        // "//" stays invalid: it is what "/$EMPTY/" becomes in a script.
        String path = text.replaceFirst("(?<=[^/])/\\z", "");
        if (!Paths.isValid(path)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not the path of a znode, such as /app");
        }
        return path;
    }

    /** Says why a valid path seems to be mistyped. A znode may still have that path. */
    public static Optional<String> mistake(String path) {
        String one = Words.quote(path) + " is read as one path";
        if (WILDCARD.matcher(path).find()) {
            return Optional.of(
                    one
                            + ", because there are no wildcards or variables. Name each path by"
                            + " itself");
        } else if (LIST.matcher(path).find()) {
            return Optional.of(one + ", not as a list. Name each path by itself");
        }
        return STRAY.matcher(path).find()
                ? Optional.of(one + ", including its quote, # or invisible character")
                : Optional.empty();
    }
}
