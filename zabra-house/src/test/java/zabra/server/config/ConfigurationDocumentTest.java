package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import zabra.house.Repository;
import zabra.server.config.ConfigKey.Applied;

/**
 * What docs/configuration.md says of each key is what the code does with it. In the package of the
 * keys, which nobody else is to see.
 */
final class ConfigurationDocumentTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)` \\| ([^|]+) \\|");

    private static final Pattern REASON = Pattern.compile("(?m)^\\| ([^`|]+) \\| (`[^|]+) \\|");

    @Test
    void appliedKeysAreThereWithTheirDefaults() throws IOException {
        Map<String, String> expected = new TreeMap<>();
        Map<String, String> actual = new TreeMap<>(rows("Applied"));
        for (ConfigKey known : KeyCatalog.keys()) {
            if (known instanceof Applied<?> applied) {
                String key = known.names().key();
                // Words where the default follows from something else or is nothing.
                boolean plain =
                        applied.fallback() instanceof Number
                                || applied.fallback() instanceof Boolean;
                expected.put(key, plain ? shown(applied.fallback(), actual.get(key)) : "words");
                if (!plain && actual.containsKey(key)) {
                    actual.put(key, "words");
                }
            }
        }
        assertThat(actual).isEqualTo(expected);
    }

    @Test
    void keysWithoutEffectAreThereWithTheReason() throws IOException {
        Map<String, String> expected = new TreeMap<>();
        IgnoredKeys.all().forEach(idle -> expected.put(idle.names().key(), idle.why()));
        assertThat(reasons(expected.keySet())).isEqualTo(expected);
    }

    /** What the page says of each of these keys; names that stand for none of them, too. */
    private static Map<String, String> reasons(Set<String> keys) throws IOException {
        Map<String, String> reasons = new TreeMap<>();
        Matcher row = REASON.matcher(section("Accepted without effect"));
        while (row.find()) {
            String reason = row.group(1).strip();
            for (String name : row.group(2).replace("`", "").strip().split(" ", -1)) {
                List<String> meant = keys.stream().filter(key -> isMeant(key, name)).toList();
                (meant.isEmpty() ? List.of(name) : meant)
                        .forEach(key -> reasons.merge(key, reason, (one, two) -> one + two));
            }
        }
        return reasons;
    }

    private static boolean isMeant(String key, String name) {
        return name.endsWith("…")
                ? key.startsWith(name.substring(0, name.length() - 1))
                : key.equals(name);
    }

    @Test
    void refusedKeysAreThereWithTheirHarmlessValues() throws IOException {
        Map<String, String> expected = new TreeMap<>();
        RefusedKeys.all()
                .forEach(refused -> expected.put(refused.names().key(), refused.harmless()));
        assertThat(rows("Refused")).isEqualTo(expected);
    }

    /** A switch is written as its key takes it. */
    private static String shown(Object fallback, String documented) {
        if (fallback instanceof Boolean on
                && ("yes".equals(documented) || "no".equals(documented))) {
            return on ? "yes" : "no";
        }
        return String.valueOf(fallback);
    }

    /** First and second column of the section's table. */
    private static Map<String, String> rows(String section) throws IOException {
        Matcher row = ROW.matcher(section(section));
        Map<String, String> rows = new TreeMap<>();
        while (row.find()) {
            rows.put(row.group(1), row.group(2).strip());
        }
        return rows;
    }

    private static String section(String name) throws IOException {
        Repository repository = Repository.ofWorkingDirectory();
        String text = Files.readString(repository.root().resolve("docs/configuration.md"));
        int start = text.indexOf("\n## " + name + "\n");
        assertThat(start).as("section %s", name).isNotNegative();
        int end = text.indexOf("\n## ", start + 1);
        return text.substring(start, end < 0 ? text.length() : end);
    }
}
