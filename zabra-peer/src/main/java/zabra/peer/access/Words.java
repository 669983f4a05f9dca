package zabra.peer.access;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import zabra.protocol.Printable;

/**
 * The words of a line of rules. Double quotes enclose a word with spaces. Inside them, a backslash
 * escapes a quote, a backslash, or {@code u} with four hexadecimal digits. A {@code #} at the
 * beginning of a word starts a comment.
 */
public final class Words {
    private Words() {}

    /**
     * @throws IllegalArgumentException with a message for the user
     */
    static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < line.length() && line.charAt(at) != '#') {
            int from = at;
            if (isSpace(line.charAt(at))) {
                at++;
            } else if (line.charAt(at) == '"') {
                at = readQuoted(line, at + 1, words);
            } else {
                while (at < line.length() && !isSpace(line.charAt(at))) {
                    at++;
                }
                words.add(line.substring(from, at));
            }
        }
        return words;
    }

    private static boolean isSpace(int c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c);
    }

    /** Adds the word, and returns the place behind its closing quote. */
    private static int readQuoted(String line, int from, List<String> words) {
        StringBuilder word = new StringBuilder();
        for (int at = from; at < line.length(); at++) {
            char c = line.charAt(at);
            if (c == '"') {
                words.add(word.toString());
                return at + 1;
            } else if (line.startsWith("\\\"", at) || line.startsWith("\\\\", at)) {
                word.append(line.charAt(++at));
            } else if (line.startsWith("\\u", at) && at + 6 <= line.length()) {
                word.append((char) HexFormat.fromHexDigits(line, at + 2, at + 6));
                at += 5;
            } else {
                word.append(c);
            }
        }
        throw new IllegalArgumentException("a double quote is not closed");
    }

    /** Quotes a word for a rules file, so that the word cannot add a line, word or comment. */
    public static String quote(String word) {
        if (word.matches("[^#\"].*") && word.chars().noneMatch(c -> isSpace(c) || isHidden(c))) {
            return word;
        }
        StringBuilder quoted = new StringBuilder("\"");
        for (int at = 0; at < word.length(); at++) {
            char c = word.charAt(at);
            if (isHidden(c)) {
                quoted.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                quoted.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        return quoted.append('"').toString();
    }

    private static boolean isHidden(int c) {
        return Printable.isControl(c) || Character.isISOControl(c) || (c != ' ' && isSpace(c));
    }
}
