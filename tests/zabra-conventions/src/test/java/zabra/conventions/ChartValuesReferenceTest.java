package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.conventions.ReferencePage.prose;
import static zabra.conventions.ReferencePage.row;
import static zabra.conventions.ReferencePage.table;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Reads values.yaml line by line, because the descriptions are its comments that begin with "--".
 */
final class ChartValuesReferenceTest {
    private static final Pattern VALUE = Pattern.compile("((?:  )*)(\\w+):(?: (.+))?");

    @Test
    void listsEachValue() throws IOException {
        Path values =
                Repository.ofWorkingDirectory().root().resolve("deploy/chart/zabra/values.yaml");
        StringBuilder text = new StringBuilder(table("value", "default", "meaning"));
        List<String> path = new ArrayList<>();
        String comment = "";
        for (String line : Files.readAllLines(values)) {
            String stripped = line.strip();
            if (stripped.startsWith("# -- ")) {
                comment = stripped.substring("# -- ".length());
            } else if (stripped.startsWith("#")) {
                comment += comment.isEmpty() ? "" : stripped.substring(1);
            } else if (!stripped.isEmpty()) {
                Matcher value = VALUE.matcher(line);
                assertThat(value.matches())
                        .as("a key with its value on one line: %s", line)
                        .isTrue();
                path.subList(value.group(1).length() / 2, path.size()).clear();
                path.add(value.group(2));
                if (value.group(3) != null || !comment.isEmpty()) {
                    text.append(
                            row(
                                    "`" + String.join(".", path) + "`",
                                    value.group(3) == null ? "" : "`" + value.group(3) + "`",
                                    prose(comment)));
                }
                comment = "";
            }
        }

        new ReferencePage("chart-values.md").expectSection("values", text.toString());
    }
}
