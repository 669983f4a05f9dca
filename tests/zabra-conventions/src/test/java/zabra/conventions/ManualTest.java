package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Readers can find each page: from the index, and from a message. */
final class ManualTest {
    private static final Pattern LINK = Pattern.compile("(?m)^\\* \\[[^]]+]\\(([^)]+)\\)");

    /** A page, and optionally a heading in quotes before or after it. */
    private static final Pattern MENTION =
            Pattern.compile(
                    "(?:\"([A-Z][\\w ,]+)\" in )?(docs/[\\w/-]+\\.md)(?:, \"([A-Z][\\w ,]+)\")?");

    private final Repository repository = Repository.ofWorkingDirectory();
    private final Path docs = repository.root().resolve("docs");

    @Test
    void anIndexListsEachPage() throws IOException {
        List<Path> listed = new ArrayList<>(List.of(docs.resolve("README.md")));
        List<Path> pages = new ArrayList<>();
        for (Path page : new Repository(docs).files(".md")) {
            String text = Files.readString(page);
            if (page.endsWith("README.md")) {
                LINK.matcher(text)
                        .results()
                        .forEach(
                                link -> listed.add(page.resolveSibling(link.group(1)).normalize()));
            }
            if (!text.startsWith("This page has moved")) {
                pages.add(page);
            }
        }

        assertThat(listed).containsAll(pages);
    }

    @Test
    void messagesAndCommentsNameExistingPagesAndHeadings() throws IOException {
        List<String> wrong = new ArrayList<>();
        for (Path file : repository.files("")) {
            if (repository.name(file).matches("tests/zabra-conventions/.*|.*/releases/.*")) {
                continue;
            }
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            // Joins the parts of Java strings, and removes the escapes of quotes.
            Matcher mention =
                    MENTION.matcher(text.replaceAll("\"\\s+\\+ \"", "").replace("\\\"", "\""));
            while (mention.find()) {
                Path page = repository.root().resolve(mention.group(2));
                String heading = mention.group(1) != null ? mention.group(1) : mention.group(3);
                if (!Files.exists(page)
                        || !Files.readString(page)
                                .contains(heading == null ? "# " : "# " + heading + "\n")) {
                    wrong.add(repository.name(file) + ": " + mention.group());
                }
            }
        }

        assertThat(wrong).isEmpty();
    }
}
