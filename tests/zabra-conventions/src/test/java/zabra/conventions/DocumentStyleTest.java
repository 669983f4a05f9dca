package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Decision records have the same three sections, and only a few pages name test classes. */
final class DocumentStyleTest {
    private static final Pattern DECISION = Pattern.compile("docs/decisions/\\d.*");
    private static final List<String> SECTIONS =
            List.of("## Context", "## Decision", "## Consequences");

    private static final Pattern TEST_CLASS = Pattern.compile("\\b[A-Z]\\w*Test\\b");
    private static final Set<String> PAGES_ABOUT_TESTS =
            Set.of(
                    "CONTRIBUTING.md",
                    "docs/internals/protections.md",
                    "docs/internals/releasing.md",
                    "docs/internals/testing.md",
                    "docs/internals/scenarios.md",
                    "docs/internals/zab.md");

    @Test
    void decisionsHaveContextDecisionAndConsequences() throws IOException {
        assertThat(decisionsWithOtherSections(Repository.ofWorkingDirectory()))
                .as("decision records whose sections are not %s", SECTIONS)
                .isEmpty();
    }

    @Test
    void findsMissingExtraAndSwappedSections(@TempDir Path root) throws IOException {
        Path decisions = Files.createDirectories(root.resolve("docs/decisions"));
        Files.writeString(decisions.resolve("README.md"), "# Decisions");
        Files.write(decisions.resolve("0001-good.md"), SECTIONS);
        Files.write(decisions.resolve("0002-missing.md"), SECTIONS.subList(0, 2));
        Files.write(decisions.resolve("0003-swapped.md"), SECTIONS.reversed());
        Files.writeString(
                decisions.resolve("0004-extra.md"), String.join("\n", SECTIONS) + "\n## Diary");

        assertThat(decisionsWithOtherSections(new Repository(root)))
                .containsExactly(
                        "docs/decisions/0002-missing.md",
                        "docs/decisions/0003-swapped.md",
                        "docs/decisions/0004-extra.md");
    }

    @Test
    void onlyPagesAboutTestsNameTestClasses() throws IOException {
        assertThat(misplacedTestNames(Repository.ofWorkingDirectory()))
                .as("test classes that are named outside %s", PAGES_ABOUT_TESTS)
                .isEmpty();
    }

    @Test
    void findsATestClassOnAUsersPage(@TempDir Path root) throws IOException {
        Path docs = Files.createDirectories(root.resolve("docs"));
        Files.writeString(root.resolve("README.md"), "Test it with -Dtest=CrashTest.");
        Files.writeString(docs.resolve("limits.md"), "See `HeapTest.refusesGrowth`.");
        Files.writeString(
                Files.createDirectory(docs.resolve("internals")).resolve("scenarios.md"),
                "See `HeapTest`.");

        assertThat(misplacedTestNames(new Repository(root)))
                .containsExactlyInAnyOrder("README.md: CrashTest", "docs/limits.md: HeapTest");
    }

    private static List<String> decisionsWithOtherSections(Repository repository)
            throws IOException {
        List<String> found = new ArrayList<>();
        for (Path page : repository.files(".md")) {
            String name = repository.name(page);
            if (DECISION.matcher(name).matches() && !sections(page).equals(SECTIONS)) {
                found.add(name);
            }
        }
        return found;
    }

    private static List<String> sections(Path page) throws IOException {
        return Files.readAllLines(page).stream().filter(line -> line.startsWith("##")).toList();
    }

    private static List<String> misplacedTestNames(Repository repository) throws IOException {
        List<String> found = new ArrayList<>();
        for (Path page : repository.files(".md")) {
            String name = repository.name(page);
            if (!PAGES_ABOUT_TESTS.contains(name)) {
                TEST_CLASS
                        .matcher(Files.readString(page))
                        .results()
                        .forEach(test -> found.add(name + ": " + test.group()));
            }
        }
        return found;
    }
}
