package zabra.interop.life;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** How a command has ended. */
record Result(int exitCode, String output) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Runs the command, and adds its title and output to {@code commands.log} in the directory. */
    static Result of(ProcessBuilder command, String title, Path directory)
            throws IOException, InterruptedException {
        String heading = LocalTime.now(ZoneId.systemDefault()) + " " + title + "\n";
        Process process = command.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Files.writeString(
                directory.resolve("commands.log"),
                heading + output,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        return new Result(process.waitFor(), output);
    }

    /** The first JSON object in the text. */
    static JsonNode json(String text) {
        try {
            return JSON.readTree(text.substring(text.indexOf('{')));
        } catch (IOException | RuntimeException e) {
            throw new AssertionError(text, e);
        }
    }

    /** The findings of a status that are neither ok nor accepted. */
    List<JsonNode> open() {
        List<JsonNode> open = new ArrayList<>();
        JsonNode findings = json(output).get("findings");
        if (findings == null) {
            throw new AssertionError(output);
        }
        findings.forEach(open::add);
        open.removeIf(one ->
                one.path("accepted").asBoolean() || one.path("severity").asText().equals("ok"));
        return open;
    }
}
