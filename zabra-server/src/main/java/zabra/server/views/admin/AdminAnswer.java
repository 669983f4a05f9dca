package zabra.server.views.admin;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import zabra.json.JsonFormat;
import zabra.network.http.HttpAnswer;

/**
 * The result of an admin command.
 *
 * @param status the HTTP status; as in ZooKeeper, 200 for most errors
 * @param fields beside {@code command} and {@code error}
 * @param error the error message; null on success
 * @param headers HTTP headers
 * @param file sent instead of the fields; empty for none
 */
record AdminAnswer(
        int status,
        Map<String, ?> fields,
        String error,
        Map<String, String> headers,
        Optional<Path> file) {
    private static final String JSON = "application/json";
    private static final String BYTES = "application/octet-stream";
    private static final int OK = 200;

    static AdminAnswer of(Map<String, ?> fields) {
        return new AdminAnswer(OK, fields, null, Map.of(), Optional.empty());
    }

    static AdminAnswer error(String error) {
        return error(OK, error);
    }

    static AdminAnswer error(int status, String error) {
        return new AdminAnswer(status, Map.of(), error, Map.of(), Optional.empty());
    }

    /** An error whose text is ZooKeeper's, and what to do about it. */
    static AdminAnswer error(int status, String error, String hint) {
        return new AdminAnswer(status, Map.of("hint", hint), error, Map.of(), Optional.empty());
    }

    /** Whether the command did what was asked. */
    boolean isDone() {
        return status == OK && error == null;
    }

    HttpAnswer asHttp(String command) {
        if (file.isPresent()) {
            return new HttpAnswer(status, BYTES, "", headers, file);
        }
        Map<String, Object> all = new LinkedHashMap<>(fields);
        all.put("command", command);
        all.put("error", error);
        return new HttpAnswer(
                status, JSON, JsonFormat.INDENTED.write(all), headers, Optional.empty());
    }
}
