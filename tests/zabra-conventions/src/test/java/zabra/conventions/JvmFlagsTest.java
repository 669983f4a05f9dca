package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** JVM flags that corrupt data on a JDK that we support. */
final class JvmFlagsTest {
    /**
     * With this flag, C2 sets the first bytes of some copied arrays to zero (JDK-8380060). JDK 25
     * has the bug; it was mended in the main line only. This rule can go when the oldest JDK that
     * we support has the fix. In two parts, so that this file does not break its own rule.
     */
    private static final String COMPACT_HEADERS = "UseCompact" + "ObjectHeaders";

    @Test
    void nothingTurnsOnCompactObjectHeaders() throws IOException {
        Repository repository = Repository.ofWorkingDirectory();
        List<String> found = new ArrayList<>();
        for (Path file : repository.files("")) {
            String name = repository.name(file);
            // What was measured before keeps the flags that it was measured with.
            if (!name.startsWith("bench/results/")
                    && turnsOnCompactHeaders(Files.readAllBytes(file))) {
                found.add(name);
            }
        }
        assertThat(found).as("corrupts data on JDK 25 (JDK-8380060)").isEmpty();
    }

    @Test
    void theFlagIsFound() {
        assertThat(turnsOnCompactHeaders(bytes("-XX:+" + COMPACT_HEADERS + " -Xmx1g"))).isTrue();
        assertThat(turnsOnCompactHeaders(bytes("-XX:-" + COMPACT_HEADERS))).isFalse();
        assertThat(turnsOnCompactHeaders(bytes("-XX:+UseG1GC"))).isFalse();
    }

    private static boolean turnsOnCompactHeaders(byte[] file) {
        return new String(file, StandardCharsets.ISO_8859_1).contains("+" + COMPACT_HEADERS);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
