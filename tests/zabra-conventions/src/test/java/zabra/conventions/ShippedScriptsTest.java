package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The scripts that run on users' machines work with a full or read-only {@code /tmp}, and with a
 * Bash that was built without its interactive features.
 */
final class ShippedScriptsTest {
    private static final Pattern SHIPPED =
            Pattern.compile("bin/(zabra|launcher/.*|zk.*)|deploy/(image/root|package|chart)/.*");

    /**
     * Bash before 5.1 writes each here-document and here-string into a temporary file. Input from a
     * process substitution is empty if its command fails, and the script does not notice.
     */
    private static final Pattern FORBIDDEN = Pattern.compile("<<|\\bmktemp\\b|< <\\(");

    private static final Pattern OPTIONAL_BUILTIN =
            Pattern.compile("^([^#]*[(;&|])?\\s*(compgen|compopt|complete|bind|history|fc) ");

    @Test
    void noneNeedsATemporaryFileOrIgnoresAFailedInput() throws IOException {
        assertThat(linesWith(FORBIDDEN)).as("use a variable, a pattern or a pipe").isEmpty();
    }

    @Test
    void noneNeedsABuiltinThatABashMayLack() throws IOException {
        assertThat(linesWith(OPTIONAL_BUILTIN)).isEmpty();
    }

    private static List<String> linesWith(Pattern pattern) throws IOException {
        Repository repository = Repository.ofWorkingDirectory();
        List<String> scripts = new ArrayList<>();
        List<String> found = new ArrayList<>();
        for (Path file : repository.files("")) {
            String name = repository.name(file);
            if (SHIPPED.matcher(name).matches()) {
                scripts.add(name);
                Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                        .filter(pattern.asPredicate())
                        .forEach(line -> found.add(name + ": " + line.strip()));
            }
        }
        assertThat(scripts).contains("bin/zabra", "bin/zkServer.sh", "deploy/package/setup.sh");
        return found;
    }
}
