package zabra.server.console;

import java.nio.charset.StandardCharsets;

/** Finds a text in UTF-8 names without allocating. It ignores the case of ASCII letters. */
final class NameFilter {
    private final byte[] wanted;

    NameFilter(String text) {
        wanted = text.getBytes(StandardCharsets.UTF_8);
    }

    boolean matches(byte[] utf8, int from, int to) {
        for (int start = from; start + wanted.length <= to; start++) {
            int same = 0;
            while (same < wanted.length && lower(utf8[start + same]) == lower(wanted[same])) {
                same++;
            }
            if (same == wanted.length) {
                return true;
            }
        }
        return false;
    }

    private static int lower(byte letter) {
        return letter >= 'A' && letter <= 'Z' ? letter - 'A' + 'a' : letter;
    }
}
