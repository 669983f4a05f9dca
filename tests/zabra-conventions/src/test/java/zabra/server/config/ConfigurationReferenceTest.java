package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.conventions.ReferencePage.code;
import static zabra.conventions.ReferencePage.names;
import static zabra.conventions.ReferencePage.prose;
import static zabra.conventions.ReferencePage.row;
import static zabra.conventions.ReferencePage.table;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import zabra.conventions.ReferencePage;
import zabra.server.config.ConfigKey.Applied;

/** Keys, defaults and reasons come from the catalog. Only the page knows what a key means. */
final class ConfigurationReferenceTest {
    private static final Pattern KEY_AND_DEFAULT =
            Pattern.compile("(?m)^(\\| `([^`]+)`[^|]*\\| )([^|]+) \\|");

    private final ReferencePage page = new ReferencePage("configuration.md");

    @Test
    void explainsEachAppliedKey() throws IOException {
        assertThat(names(page.below("Applied")))
                .as("write a row for each new key, and remove those of old keys")
                .containsExactlyInAnyOrderElementsOf(
                        KeyCatalog.keys().stream()
                                .filter(key -> key instanceof Applied<?>)
                                .map(key -> key.names().key())
                                .toList());
    }

    @Test
    void hasTheDefaults() throws IOException {
        page.expect(
                KEY_AND_DEFAULT
                        .matcher(page.text())
                        .replaceAll(row ->
                                Matcher.quoteReplacement(
                                        row.group(1)
                                                + defaultOf(row.group(2), row.group(3))
                                                + " |")));
    }

    /** Keeps the page's words if the default is neither a number nor a switch. */
    private static String defaultOf(String key, String written) {
        if (!(KeyCatalog.inFile(key) instanceof Applied<?> applied)) {
            return written;
        }
        return switch (applied.fallback()) {
            case Boolean on when written.matches("yes|no") -> on ? "yes" : "no";
            case Boolean on -> on.toString();
            case Number number -> number.toString();
            case null, default -> written;
        };
    }

    @Test
    void listsTheKeysWithoutEffect() throws IOException {
        Map<String, Set<String>> byReason = new TreeMap<>();
        IgnoredKeys.all()
                .forEach(key ->
                        byReason.computeIfAbsent(key.why(), _ -> new TreeSet<>())
                                .add(key.names().key()));
        StringBuilder text = new StringBuilder(table("why", "keys"));
        byReason.forEach((reason, keys) -> text.append(row(prose(reason), code(keys))));

        page.expectSection("ignored", text.toString());
    }

    @Test
    void listsTheRefusedKeys() throws IOException {
        StringBuilder text = new StringBuilder(table("key", "accepted values"));
        RefusedKeys.all()
                .forEach(key ->
                        text.append(row("`" + key.names().key() + "`", prose(key.harmless()))));

        page.expectSection("refused", text.toString());
    }
}
