package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ServingEventTest {
    @Test
    void architectureShowsEveryTransition() throws IOException {
        List<String> table = new ArrayList<>();
        for (ServingEvent event : ServingEvent.values()) {
            for (ServingMode mode : ServingMode.values()) {
                event.after(mode).ifPresent(next -> table.add(event + " " + mode + " " + next));
            }
        }
        assertThat(documented()).containsExactlyInAnyOrderElementsOf(table);
    }

    /** The rows have the columns event, cause, from and to. */
    private static List<String> documented() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("..", "ARCHITECTURE.md"));
        List<String> transitions = new ArrayList<>();
        lines.stream()
                .skip(lines.indexOf("| event | cause | from | to |") + 2L)
                .takeWhile(line -> line.startsWith("|"))
                .forEach(row -> {
                    String[] cells = row.replace("`", "").split("\\s*\\|\\s*", -1);
                    for (ServingMode mode : ServingMode.values()) {
                        if (cells[3].equals("any") || cells[3].contains(mode.name())) {
                            transitions.add(cells[1] + " " + mode + " " + cells[4]);
                        }
                    }
                });
        return transitions;
    }
}
