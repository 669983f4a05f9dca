package zabra.tools.dev;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import zabra.server.serving.ports.LocalAccess;

/** Reads the logs of temporary servers, and deletes their directories. */
public final class ServerFiles {
    private ServerFiles() {}

    /** The last lines of a log; none if it cannot be read. */
    public static List<String> tail(Path log, int count) {
        try {
            // The frames of a stack trace would push the cause out.
            List<String> lines =
                    Files.readAllLines(log, StandardCharsets.ISO_8859_1).stream()
                            .filter(line -> !line.startsWith("\t"))
                            .toList();
            return lines.subList(Math.max(0, lines.size() - count), lines.size());
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Deletes a directory with everything in it, if it exists. Also deletes the sockets in /tmp of
     * killed servers whose data were in that directory.
     */
    public static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.toList().reversed()) {
                    if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                        LocalAccess.removeDeadSockets(file);
                    }
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
