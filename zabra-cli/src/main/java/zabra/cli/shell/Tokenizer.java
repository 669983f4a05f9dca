package zabra.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Cuts a line into words as ZooKeeper's shell does. A word in quotes may hold spaces; there is no
 * way to escape a quote, but the other kind may stand inside. The last quote may be missing.
 */
final class Tokenizer {
    private static final Pattern WORD =
            Pattern.compile("\"([^\"]*)(?:\"|$)|'([^']*)(?:'|$)|[^\\s\"']\\S*");

    private Tokenizer() {}

    static List<String> of(String line) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(line);
        while (word.find()) {
            String quoted = word.group(1) == null ? word.group(2) : word.group(1);
            words.add(quoted == null ? word.group() : quoted);
        }
        return words;
    }
}
