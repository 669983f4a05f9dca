package zabra.interop.baddays;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rows measured so far, in a JSON file that is rewritten after each run of a cell. Thread-safe.
 */
final class Results {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;
    private final Map<String, Row> rows = new TreeMap<>();

    Results(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            for (Row row : JSON.readValue(file.toFile(), Row[].class)) {
                rows.put(row.cell(), row);
            }
        }
    }

    synchronized Optional<Row> of(Case cell) {
        return Optional.ofNullable(rows.get(cell.title()));
    }

    synchronized void put(Row row) throws IOException {
        rows.put(row.cell(), row);
        List<String> lines = new ArrayList<>();
        for (Row each : rows.values()) {
            lines.add(JSON.writeValueAsString(each));
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        Path next =
                Files.writeString(
                        Path.of(file + ".next"), "[\n" + String.join(",\n", lines) + "\n]\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
