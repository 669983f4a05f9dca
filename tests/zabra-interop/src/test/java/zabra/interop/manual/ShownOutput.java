package zabra.interop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The output that a page of the manual shows, for comparing with the output of a real command.
 *
 * <p>Dates, hexadecimal ids, ports and the widths of columns may differ. Any other text must be
 * equal, also a number, unless the test names it as {@link #varying}. An ellipsis stands for the
 * rest or a part of a line. On a line of its own, it stands for any number of lines.
 */
public final class ShownOutput {
    private static final String ELLIPSIS = "…";
    private static final List<String> ALWAYS_VARYING =
            List.of(
                    "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)?",
                    "[A-Z][a-z]{2} \\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d+",
                    "\\b0x[0-9a-f]+\\b",
                    "(?<=\\w:)\\d{4,5}\\b");

    private final String place;
    private final String shown;
    private final List<String> varying;

    ShownOutput(String place, String shown) {
        this(place, shown, ALWAYS_VARYING);
    }

    private ShownOutput(String place, String shown, List<String> varying) {
        this.place = place;
        this.shown = shown;
        this.varying = varying;
    }

    /** The output in all blocks of a page that have the mark {@code <!-- test: LABEL -->}. */
    public static ShownOutput of(String page, String label) throws IOException {
        List<MarkedBlock> blocks =
                MarkedBlock.of(page, "console").stream()
                        .filter(block -> block.label().equals(label))
                        .toList();
        String shown = blocks.stream().map(MarkedBlock::output).collect(Collectors.joining());
        assertThat(shown).as("the output %s of %s", label, page).isNotBlank();
        return new ShownOutput("the output " + label + " of " + page, shown);
    }

    /** Also lets each match of these regular expressions differ. */
    public ShownOutput varying(String... patterns) {
        return new ShownOutput(
                place, shown, Stream.concat(varying.stream(), Stream.of(patterns)).toList());
    }

    /** Does not expect the lines that contain this text. */
    ShownOutput without(String text) {
        return new ShownOutput(
                place, shown.replaceAll("(?m)^.*" + Pattern.quote(text) + ".*\n", ""), varying);
    }

    boolean matches(String real) {
        return masked(real)
                .matches(
                        masked(shown)
                                .lines()
                                .map(ShownOutput::pattern)
                                .collect(Collectors.joining()));
    }

    /** Fails unless the page shows this output. The message has the text to paste into the page. */
    public void check(String real) {
        assertThat(matches(real))
                .withFailMessage("%s is:%n%s%nBut the command prints:%n%s", place, shown, real)
                .isTrue();
    }

    private String masked(String output) {
        String text = output.strip();
        for (String pattern : varying) {
            text = text.replaceAll(pattern, "#");
        }
        return text.lines()
                .map(line -> line.strip().replaceAll(" +", " ") + "\n")
                .collect(Collectors.joining());
    }

    private static String pattern(String line) {
        if (line.equals(ELLIPSIS)) {
            return "(?:.*\n)*?";
        }
        return Stream.of(line.split(ELLIPSIS, -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(".*", "", "\n"));
    }
}
