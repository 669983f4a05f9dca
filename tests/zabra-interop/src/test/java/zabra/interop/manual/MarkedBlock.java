package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A block of the manual behind the mark {@code <!-- test: LABEL -->}. A block of the language
 * {@code sh} has commands, and one of {@code text} has output. A {@code console} block has both:
 * its commands begin with a dollar sign, as in the tutorial.
 */
record MarkedBlock(String label, String language, String text) {
    private static final String PROMPT = "$ ";
    private static final Pattern MARKED =
            Pattern.compile(
                    "^( *)<!-- test: ([a-z]+) -->\\n *```(sh|text|console)\\n(.*?)^ *```$",
                    Pattern.DOTALL | Pattern.MULTILINE);

    /** The marked blocks of a page. Fails if a block of the language {@code all} has no mark. */
    static List<MarkedBlock> of(String page, String all) throws IOException {
        String text = Files.readString(Path.of("../..", "docs", page));
        List<MarkedBlock> blocks =
                MARKED.matcher(text)
                        .results()
                        .map(found ->
                                new MarkedBlock(
                                        found.group(2),
                                        found.group(3),
                                        found.group(4).replaceAll("(?m)^" + found.group(1), "")))
                        .toList();
        assertThat(blocks.stream().filter(block -> block.language.equals(all)).count())
                .as("marked %s blocks of %s", all, page)
                .isEqualTo(
                        Pattern.compile("(?m)^ *```" + all + "$").matcher(text).results().count());
        return blocks;
    }

    /** The commands in the first {@code console} block with this label. */
    static String commands(String page, String label) throws IOException {
        return of(page, "console").stream()
                .filter(block -> block.label().equals(label))
                .findFirst()
                .orElseThrow()
                .commands();
    }

    String commands() {
        return text.lines()
                .filter(this::isCommand)
                .map(line ->
                        (language.equals("sh") ? line : line.substring(PROMPT.length())) + "\n")
                .collect(Collectors.joining());
    }

    String output() {
        return text.lines()
                .filter(line -> !isCommand(line))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    private boolean isCommand(String line) {
        return language.equals("sh") || (language.equals("console") && line.startsWith(PROMPT));
    }
}
