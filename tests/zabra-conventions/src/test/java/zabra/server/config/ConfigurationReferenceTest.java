package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.conventions.ReferencePage.code;
import static zabra.conventions.ReferencePage.names;
import static zabra.conventions.ReferencePage.prose;
import static zabra.conventions.ReferencePage.row;
import static zabra.conventions.ReferencePage.runs;
import static zabra.conventions.ReferencePage.table;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import zabra.conventions.ReferencePage;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Trait;

/** The tables of the page come from the declarations of the keys. */
final class ConfigurationReferenceTest {
    private final ReferencePage page = new ReferencePage("configuration.md");

    @Test
    void explainsEachAppliedKey() throws IOException {
        for (KeyGroup group : KeyCatalog.GROUPS) {
            StringBuilder text = new StringBuilder(table("key", "default", "live", "meaning"));
            for (List<Applied<?>> keys :
                    runs(group.all(), key -> key.meaning() + key.has(Trait.LIVE))) {
                Applied<?> first = keys.getFirst();
                assertThat(first.meaning()).as(first.names().key()).isNotBlank();
                List<String> names = keys.stream().map(key -> key.names().key()).toList();
                text.append(
                        row(
                                code(names),
                                defaultOf(first),
                                first.has(Trait.LIVE) ? "yes" : "no",
                                first.meaning()));
            }
            page.expectSection("keys of " + group.heading, text.toString());
        }
    }

    private static String defaultOf(Applied<?> key) {
        if (!key.shownDefault().isEmpty()) {
            return key.shownDefault();
        }
        return switch (key.fallback()) {
            case null -> "none";
            case Boolean on when key.values().allowed().startsWith("yes") -> on ? "yes" : "no";
            case String text when text.isEmpty() -> "none";
            case List<?> list when list.isEmpty() -> "none";
            case Duration time ->
                    time.isZero() ? "0" : time.toString().substring(2).toLowerCase(Locale.ROOT);
            case Enum<?> choice -> choice.name().toLowerCase(Locale.ROOT);
            case Object other -> other.toString();
        };
    }

    @Test
    void namesTheKeysThatZooKeeperLacks() throws IOException {
        Map<Boolean, List<String>> byOwn =
                KeyCatalog.keys().stream()
                        .collect(
                                Collectors.partitioningBy(
                                        key ->
                                                key instanceof Applied<?> applied
                                                        && applied.has(Trait.OWN),
                                        Collectors.mapping(
                                                key -> key.names().key(), Collectors.toList())));
        Set<String> names = new TreeSet<>();
        for (String name : byOwn.get(true)) {
            String prefix = name.substring(0, name.indexOf('.') + 1);
            boolean shared = byOwn.get(false).stream().anyMatch(key -> key.startsWith(prefix));
            names.add(shared ? name : prefix + "…");
        }

        page.expectSection("own keys", "ZooKeeper does not have these keys: " + code(names));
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

    @Test
    void theChartKnowsTheLiveKeys() throws IOException {
        Path file = Path.of("../../deploy/chart/zabra/files/live-keys.txt");
        String names =
                Files.readAllLines(file).stream()
                        .filter(line -> !line.startsWith("#"))
                        .map(line -> line.substring(0, line.indexOf('=')))
                        .collect(Collectors.joining("|"));
        List<Applied<?>> rolledOut =
                List.of(
                        TlsKeys.BOTH,
                        TlsKeys.SERVERS,
                        TlsKeys.SERVERS_BOTH,
                        QuorumSaslKeys.PROVES,
                        QuorumSaslKeys.DEMANDS,
                        AccessKeys.ENFORCE_AUTH,
                        AccessKeys.ENFORCE_SCHEMES,
                        SessionKeys.SESSION_TIMEOUT_MIN,
                        SessionKeys.SESSION_TIMEOUT_MAX);
        for (Applied<?> key : KeyCatalog.applied()) {
            assertThat(key.names().key().matches(names))
                    .as(key.names().key())
                    .isEqualTo(key.has(Trait.LIVE) && !rolledOut.contains(key));
        }
    }
}
