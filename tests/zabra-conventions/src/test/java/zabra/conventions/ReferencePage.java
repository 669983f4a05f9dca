package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A page in docs with generated parts. Tests compare them, and {@code dev/reference} writes them.
 */
public record ReferencePage(String name) {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private Path file() {
        return Repository.ofWorkingDirectory().root().resolve("docs").resolve(name);
    }

    public String text() throws IOException {
        return Files.readString(file());
    }

    /** Returns the text from this heading to the next one of the second level. */
    public String below(String heading) throws IOException {
        String text = text();
        int start = text.indexOf("\n## " + heading + "\n");
        assertThat(start).as("the heading %s in %s", heading, name).isNotNegative();
        int end = text.indexOf("\n## ", start + 1);
        return text.substring(start, end < 0 ? text.length() : end);
    }

    /** Checks or writes the text between the two marks of a section. */
    public void expectSection(String section, String content) throws IOException {
        String text = text();
        String begin = "<!-- " + section + ": written by dev/reference -->";
        String end = "<!-- end of " + section + " -->";
        assertThat(text).contains(begin, end);
        expect(
                text.substring(0, text.indexOf(begin))
                        + begin
                        + "\n\n"
                        + content.strip()
                        + "\n\n"
                        + text.substring(text.indexOf(end)));
    }

    /** Checks or writes the whole page. */
    public void expect(String content) throws IOException {
        if (Boolean.getBoolean("reference.write")) {
            Files.writeString(file(), content);
        }
        assertThat(file())
                .as("%s is stale: run dev/reference", name)
                .usingCharset("UTF-8")
                .hasContent(content);
    }

    /** Returns the head of a table. */
    public static String table(String... titles) {
        return row(titles) + "| --- ".repeat(titles.length) + "|\n";
    }

    public static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    /** Groups neighbours with the same text, which then share a row. */
    public static <T> List<List<T>> runs(List<T> items, Function<T, String> text) {
        List<List<T>> runs = new ArrayList<>();
        for (T item : items) {
            if (runs.isEmpty() || !text.apply(runs.getLast().getFirst()).equals(text.apply(item))) {
                runs.add(new ArrayList<>());
            }
            runs.getLast().add(item);
        }
        return runs;
    }

    /** Formats each name as code. */
    public static String code(Collection<String> names) {
        return names.stream().map(name -> "`" + name + "`").collect(Collectors.joining(" "));
    }

    /** Returns the names that are formatted as code in the first cells of all tables. */
    public static List<String> names(String markdown) {
        return markdown.lines()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line -> CODE.matcher(line.split("\\|", -1)[1]).results())
                .map(found -> found.group(1))
                .toList();
    }

    /** Turns plain text into Markdown, with links to the pages that it names. */
    public static String prose(String plain) {
        return plain.replaceAll("[*<|]", "\\\\$0").replaceAll("docs/([\\w-]+\\.md)", "[$1]($1)");
    }
}
