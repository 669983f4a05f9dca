package zabra.protocol;

import java.util.HexFormat;

/**
 * Makes a client's text safe for logs, four-letter words and terminals. A character that can start
 * a line or an escape code becomes a backslash, {@code u} and four hexadecimal digits, as in JSON.
 * Backslashes stay, so escaping twice changes nothing.
 */
public final class Printable {
    private Printable() {}

    /**
     * The text for a part of one line. It also escapes the characters that nobody can see, some of
     * which reverse the direction of the text.
     */
    public static String line(String text) {
        return escape(text, false);
    }

    /** The same, but the text keeps its tabs, its ordinary line breaks and all kinds of spaces. */
    public static String lines(String text) {
        return escape(text, true);
    }

    /** Whether the character can start a line or an escape code. */
    public static boolean isControl(int c) {
        return Character.isISOControl(c) || c == 0x2028 || c == 0x2029;
    }

    /** The escape of one character. */
    public static String escaped(char c) {
        return "\\u" + HexFormat.of().toHexDigits(c);
    }

    private static boolean isInvisible(int c, boolean keepSpaces) {
        int type = Character.getType(c);
        return (type == Character.SPACE_SEPARATOR && c != ' ' && !keepSpaces)
                || type == Character.FORMAT
                || type == Character.SURROGATE;
    }

    private static String escape(String text, boolean keepLines) {
        StringBuilder out = null;
        int copied = 0;
        for (int i = 0; i < text.length(); ) {
            int c = text.codePointAt(i);
            int end = i + Character.charCount(c);
            boolean stays = keepLines && (c == '\n' || c == '\t' || text.startsWith("\r\n", i));
            if (!stays && (isControl(c) || isInvisible(c, keepLines))) {
                if (out == null) {
                    out = new StringBuilder();
                }
                out.append(text, copied, i);
                for (int part = i; part < end; part++) {
                    out.append(escaped(text.charAt(part)));
                }
                copied = end;
            }
            i = end;
        }
        return out == null ? text : out.append(text, copied, text.length()).toString();
    }
}
