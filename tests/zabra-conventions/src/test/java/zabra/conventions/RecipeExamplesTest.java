package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Javadoc of each recipe has an example after its summary, and the example compiles. */
final class RecipeExamplesTest {
    private static final String RECIPES = "zabra-client/src/main/java/zabra/client/recipes";

    /** A recipe has a public constructor or factory that takes the client. */
    private static final Pattern RECIPE = Pattern.compile("public [\\w ]+\\(\\s*ZabraClient ");

    private static final Pattern EXAMPLE =
            Pattern.compile(
                    "(?m)^/\\*\\*\\n(?: \\* .*\\n)+ \\*\\n"
                            + " \\* <pre>\\{@code\\n((?s).*?) \\* }</pre>");

    private static final String IMPORTS =
            """
            import java.nio.charset.*;
            import java.time.*;
            import java.util.*;
            import zabra.client.*;
            import zabra.client.recipes.*;
            """;

    @TempDir Path directory;

    @Test
    void eachRecipeBeginsWithAnExampleThatCompilesOnJava17() throws IOException {
        Map<String, String> examples = new TreeMap<>();
        Path recipes = Repository.ofWorkingDirectory().root().resolve(RECIPES);
        for (Path file : new Repository(recipes).files(".java")) {
            String source = Files.readString(file);
            if (RECIPE.matcher(source).find()) {
                String name = file.getFileName().toString().replace(".java", "");
                Matcher example = EXAMPLE.matcher(source);
                assertThat(example.find()).as("%s begins with an example", name).isTrue();
                examples.put(name, example.group(1).replaceAll("(?m)^ \\*", ""));
            }
        }
        assertThat(examples).containsKeys("Lock", "Group");
        assertThat(examples).allSatisfy((name, code) -> assertThat(code).contains(name));
        assertThat(complaints(examples)).isEmpty();
    }

    @Test
    void aWrongExampleIsFound() throws IOException {
        assertThat(complaints(Map.of("Lock", "new Lock(client, \"/a\").unlock();")))
                .contains("unlock");
    }

    /** Compiles each example as a method that has a client, and returns the compiler's output. */
    private String complaints(Map<String, String> examples) throws IOException {
        StringBuilder source = new StringBuilder(IMPORTS).append("class Examples {\n");
        examples.forEach((name, code) ->
                source.append(
                        "void use%s(ZabraClient client) throws InterruptedException {\n%s}\n"
                                .formatted(name, code)));
        Path file = Files.writeString(directory.resolve("Examples.java"), source.append('}'));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        String[] arguments = {
            "--release=17",
            "-proc:none",
            "-cp",
            System.getProperty("java.class.path"),
            file.toString()
        };
        ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments);
        return output.toString(StandardCharsets.UTF_8);
    }
}
