package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages for application developers show only code that CI compiles and runs. */
final class ExamplesTest {
    private static final Pattern CODE = Pattern.compile("(?ms)^```(?:java|xml)$(.*?)^```$");

    @ParameterizedTest
    @ValueSource(strings = {"docs/client.md", "docs/testing.md", "docs/other-clients.md"})
    void theCodeOfAPageIsInTheExamples(String page) throws IOException {
        Path root = Repository.ofWorkingDirectory().root();
        StringBuilder examples = new StringBuilder();
        for (Path file : new Repository(root.resolve("examples")).files("")) {
            examples.append(withoutSpace(Files.readString(file)));
        }
        List<String> blocks =
                CODE.matcher(Files.readString(root.resolve(page)))
                        .results()
                        .map(found -> found.group(1))
                        .toList();
        assertThat(blocks)
                .isNotEmpty()
                .allMatch(block -> examples.indexOf(withoutSpace(block)) >= 0);
    }

    private static String withoutSpace(String text) {
        return text.replaceAll("\\s", "");
    }
}
