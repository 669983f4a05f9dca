package zabra.interop.baddays;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.interop.ensemble.NamespaceNetwork;

/**
 * Both tables. {@code bench/bad-days} describes the options, which arrive as {@code
 * -Dbaddays.NAME}.
 */
@Tag("soak")
final class AllCellsTest {
    @Test
    void zooKeeperDoesNotDoBetterTwice() throws Exception {
        assumeTrue(NamespaceNetwork.isPossible(), "needs root");
        Pattern chosen = Pattern.compile(System.getProperty("baddays.cells", ""));
        List<Case> cells =
                Case.all().stream().filter(cell -> chosen.matcher(cell.title()).find()).toList();
        assertThat(cells).as("the cells that match " + chosen).isNotEmpty();
        // The servers' logs stay, also those of cells that pass.
        Path directory =
                Files.createTempDirectory(
                        Files.createDirectories(Path.of("target", "bad-days").toAbsolutePath()),
                        "run-");
        Results results =
                new Results(
                        Path.of(
                                System.getProperty(
                                        "baddays.results",
                                        directory.resolve("results.json").toString())));

        new Runner(
                        results,
                        System.getProperty("baddays.build", "unnamed"),
                        Boolean.parseBoolean(System.getProperty("baddays.again", "false")))
                .run(cells, Integer.parseInt(System.getProperty("baddays.lanes", "1")), directory);

        System.out.println(Table.of(results));
        System.out.println(Table.ofRecurring(results));
        if (Boolean.parseBoolean(System.getProperty("baddays.page", "false"))) {
            Table.write(Supplies.PROJECT.resolve("bench/results/bad-days.md"), results);
        }
        assertThat(
                        cells.stream()
                                .map(cell -> results.of(cell).orElseThrow())
                                .filter(row -> !row.passes(Explanation.ALL))
                                .map(Table::lines))
                .isEmpty();
    }
}
