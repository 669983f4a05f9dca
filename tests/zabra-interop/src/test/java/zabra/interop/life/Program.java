package zabra.interop.life;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A process that appends its output to a file, and the lines that the process has printed. */
final class Program {
    private final Process process;
    private final Path log;
    private final List<String> lines = new ArrayList<>();
    private long position;
    private boolean isEnded;

    Program(ProcessBuilder command, Path log) throws IOException {
        this.log = log;
        position = Files.exists(log) ? Files.size(log) : 0;
        process = command.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
    }

    Process process() {
        return process;
    }

    /** Sends SIGTERM, and returns the exit code. */
    int stop() throws InterruptedException {
        isEnded = true;
        process.destroy();
        return process.waitFor();
    }

    void kill() throws InterruptedException {
        isEnded = true;
        process.destroyForcibly().waitFor();
    }

    /** Whether the process has ended without {@link #stop} or {@link #kill}. */
    boolean hasEndedByItself() {
        return !isEnded && !process.isAlive();
    }

    @Override
    public String toString() {
        return log.toString();
    }

    /** The complete lines so far. */
    List<String> lines() throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(position);
            String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            String complete = text.substring(0, text.lastIndexOf('\n') + 1);
            complete.lines().forEach(lines::add);
            position += complete.length();
        }
        return Collections.unmodifiableList(lines);
    }

    /** The rest of each line that begins with the prefix. */
    List<String> printed(String prefix) throws IOException {
        return lines().stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
