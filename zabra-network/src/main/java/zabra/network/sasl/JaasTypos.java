package zabra.network.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the characters that web pages and editors put into a JAAS file in place of spaces and
 * quotes. Java takes them for letters, so a section, a user or a password is silently another one.
 * They are harmless in comments and between straight quotes.
 */
public final class JaasTypos {
    private static final char BYTE_ORDER_MARK = '\ufeff';
    private static final char NOT_UTF_8 = '\ufffd';

    /** Unicode counts the low quotes of German as brackets. */
    private static final String LOW_QUOTES = "\u201a\u201e";

    private JaasTypos() {}

    /**
     * One message for each kind of typo in each line, without the file's text, which has passwords.
     * Empty for a file that cannot be read, or only once.
     */
    public static List<String> in(Path file) {
        List<String> found = new ArrayList<>();
        try {
            if (!Files.isRegularFile(file)) {
                return found;
            }
            String text = new String(Files.readAllBytes(file), UTF_8);
            if (text.indexOf(BYTE_ORDER_MARK) == 0) {
                found.add(
                        file
                                + " begins with a byte-order mark, so Java does not find its first"
                                + " section. Save the file without the mark");
                text = text.substring(1);
            }
            StreamTokenizer words = new StreamTokenizer(new StringReader(text));
            words.slashSlashComments(true);
            words.slashStarComments(true);
            while (words.nextToken() != StreamTokenizer.TT_EOF) {
                if (words.ttype == StreamTokenizer.TT_WORD) {
                    String line = file + ": line " + words.lineno() + " has ";
                    words.sval
                            .chars()
                            .mapToObj(JaasTypos::describe)
                            .flatMap(Optional::stream)
                            .forEach(typo -> found.add(line + typo));
                }
            }
        } catch (IOException ignored) {
            // The reader of the sections names the cause.
        }
        return found.stream().distinct().toList();
    }

    /** The first typo as a further sentence of a message; empty if there is none. */
    public static String asCause(Path file) {
        return in(file).stream().findFirst().map(typo -> ". " + typo).orElse("");
    }

    private static Optional<String> describe(int letter) {
        int type = Character.getType(letter);
        if (type == Character.INITIAL_QUOTE_PUNCTUATION
                || type == Character.FINAL_QUOTE_PUNCTUATION
                || LOW_QUOTES.indexOf(letter) >= 0) {
            return Optional.of(
                    "a curly quote, which Java takes for a letter. Write straight quotes");
        }
        if (Character.isSpaceChar(letter) || type == Character.FORMAT) {
            return Optional.of(
                    "a no-break space or another invisible character (U+%04X), which Java takes for a letter. Type the line again"
                            .formatted(letter));
        }
        return letter == NOT_UTF_8
                ? Optional.of("a character that is not UTF-8. Save the file as UTF-8")
                : Optional.empty();
    }
}
