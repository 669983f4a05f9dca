package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each spelling that the previous release applied has the same effect today. The table was recorded
 * from that release: change a row only if a field of {@link ServerConfig} gets another name.
 */
@Tag("slow")
class ReleasedKeysTest {
    /** They lower a protection, and ZooKeeper ignores them. */
    private static final Set<String> WITHDRAWN = Set.of("zookeeper.skipACL", "zookeeper.forceSync");

    private static final String BASE = "dataDir=DIR clientPort=2181 initLimit=10 syncLimit=5 ";
    private static final String SERVERS = "server.1=a:1:2 server.2=b:1:2 server.3=c:1:2 ";

    @TempDir Path directory;

    @Test
    void everySpellingKeepsItsEffect() throws Exception {
        Files.writeString(directory.resolve("myid"), "1");
        Path table =
                Path.of(getClass().getResource("/zabra/server/releases/81032c2/keys.txt").toURI());
        List<String> changed = new ArrayList<>();
        for (String row : Files.readAllLines(table)) {
            if (row.startsWith("#")) {
                continue;
            }
            String[] cells = row.split(" ?\\| ?", -1);
            String value = place(cells[1]);
            String lines =
                    place(
                            (BASE
                                            + (cells[4].contains("server.1=") ? "" : SERVERS)
                                            + cells[4]
                                            + " ")
                                    .replace(' ', '\n'));
            for (String name : cells[0].split(" ", -1)) {
                List<ReadConfig> ways =
                        name.startsWith("-D")
                                ? List.of(file(lines).property(name.substring(2), value))
                                : List.of(
                                        file(lines + name + "=" + value),
                                        file(lines).set(name + "=" + value));
                for (ReadConfig way : WITHDRAWN.contains(name) ? List.of(ways.getLast()) : ways) {
                    String effect = effect(way, cells[2]);
                    if (!place(cells[3]).equals(effect)) {
                        changed.add(name + ": " + cells[2] + " is " + effect + ", was " + cells[3]);
                    }
                }
            }
        }
        assertThat(changed).isEmpty();
    }

    private static String effect(ReadConfig way, String field) throws ReflectiveOperationException {
        try {
            LoadedConfig loaded = way.read();
            // ServerConfig has no field for config.watch.
            return field.equals("source.watched")
                    ? String.valueOf(loaded.config().origin().isWatched())
                    : ConfigFields.of(loaded.config()).get(field);
        } catch (ConfigException e) {
            return "refused: " + e.getMessage();
        }
    }

    private ReadConfig file(String lines) {
        return new ReadConfig(directory).text(lines);
    }

    private String place(String text) {
        return text.replace("DIR", directory.toString());
    }
}
