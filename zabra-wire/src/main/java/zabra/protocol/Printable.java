package zabra.protocol;

import java.util.HexFormat;

/**
 * Makes a client's text safe for logs, four-letter words and terminals. A character that can start
 * a line or an escape code becomes a backslash, {@code u} and four hexadecimal digits, as in JSON.
 * Backslashes stay, so escaping twice changes nothing.
 */
public final class Printable {
    private Printable() {}

    /** The text for a part of one line. */
    public static String line(String text) {
        return escape(text, false);
    }

    /** The text with its tabs and ordinary line breaks. */
    public static String lines(String text) {
        return escape(text, true);
    }

    /** Whether {@link #line} escapes the character. */
    public static boolean isControl(int c) {
        return Character.isISOControl(c) || c == 0x2028 || c == 0x2029;
    }

    /** The escape of one character. */
    public static String escaped(char c) {
        return "\\u" + HexFormat.of().toHexDigits(c);
    }

    private static String escape(String text, boolean keepLines) {
        StringBuilder out = null;
        int copied = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isControl(c)
                    && !(keepLines && (c == '\n' || c == '\t' || text.startsWith("\r\n", i)))) {
                if (out == null) {
                    out = new StringBuilder();
                }
                out.append(text, copied, i).append(escaped(c));
                copied = i + 1;
            }
        }
        return out == null ? text : out.append(text, copied, text.length()).toString();
    }
}
