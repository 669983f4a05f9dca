package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.server.capacity.CapacityKind;
import zabra.tools.status.FindingIds;

/**
 * Scripts and {@code --accept} name findings by their ids, so a released id must stay. Many
 * findings need a rare fault, so this test looks for their ids in the sources that report them.
 */
final class ReleasedFindingsTest {
    private static final Pattern QUOTED_ID = Pattern.compile("\"([a-z-]+)\"");
    private static final String SERVER = "zabra-server/src/main/java/zabra/server/";
    private static final String CHECK = "zabra-tools/src/main/java/zabra/tools/check";

    private List<String> released(String command) throws Exception {
        return Files.readAllLines(Path.of(getClass().getResource("released-findings.txt").toURI()))
                .stream()
                .filter(line -> line.startsWith(command + " "))
                .map(line -> line.substring(command.length() + 1))
                .toList();
    }

    private static Set<String> idsIn(String... directories) throws IOException {
        Set<String> ids = new HashSet<>();
        Stream.of(CapacityKind.values()).forEach(kind -> ids.add(kind.findingId()));
        Path root = Repository.ofWorkingDirectory().root();
        for (String directory : directories) {
            for (Path file : new Repository(root.resolve(directory)).files(".java")) {
                QUOTED_ID
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(id -> ids.add(id.group(1)));
            }
        }
        return ids;
    }

    @Test
    void theStatusKeepsItsIds() throws Exception {
        Set<String> reported = idsIn(SERVER + "checklist", SERVER + "forecast");
        assertThat(released("status"))
                .isNotEmpty()
                .allMatch(FindingIds::isKnown)
                .allMatch(reported::contains);
        assertThat(released("status-ok")).isNotEmpty().allMatch(reported::contains);
    }

    @Test
    void theCheckKeepsItsOwnIds() throws Exception {
        assertThat(released("check")).isNotEmpty().allMatch(idsIn(CHECK)::contains);
    }
}
