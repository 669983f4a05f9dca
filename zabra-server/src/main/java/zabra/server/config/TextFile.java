package zabra.server.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * A small text file such as {@code zoo.cfg} or {@code myid}.
 *
 * <p>Each byte becomes one character (Latin-1), as in ZooKeeper. A directory whose name has letters
 * beyond ASCII is then the directory that ZooKeeper used.
 *
 * @param text without the byte-order mark
 * @param hasMark whether the file begins with the byte-order mark of UTF-8; ZooKeeper takes the
 *     mark for a part of the first line
 */
public record TextFile(String text, boolean hasMark) {
    /** Matches UTF-8 and Latin-1, but not a byte of another character. */
    static final Pattern NON_BREAKING_BLANK =
            Pattern.compile("\u00c2\u00a0|(?<![\u0080-\u00ff])\u00a0(?![\u0080-\u00ff])");

    /** The byte-order mark of UTF-8. */
    static final String MARK = "\u00ef\u00bb\u00bf";

    /**
     * @throws IOException if it cannot be read, or is no such text; the message says why
     */
    public static TextFile read(Path file) throws IOException {
        String text;
        try {
            text = Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (AccessDeniedException e) {
            throw new IOException("permission denied", e);
        }
        if (!text.isEmpty() && text.chars().allMatch(letter -> letter == 0)) {
            throw new IOException(
                    "it has only zero bytes, as a power cut may leave it; write it again");
        }
        if (text.indexOf('\0') >= 0) {
            // UTF-16 begins with its mark, or with a letter that has a zero byte.
            throw new IOException(
                    text.matches("(?s)(\u00ff\u00fe|\u00fe\u00ff|.?\\x00).*")
                            ? "it is saved as UTF-16; save it as UTF-8"
                            : "it is not a text file");
        }
        boolean hasMark = text.startsWith(MARK);
        return new TextFile(hasMark ? text.substring(MARK.length()) : text, hasMark);
    }

    /** The first line of a file that holds one word, without the blanks around it. */
    public static String firstLine(Path file) throws IOException {
        String line = read(file).text().lines().findFirst().orElse("");
        return NON_BREAKING_BLANK.matcher(line).replaceAll(" ").strip();
    }
}
