package zabra.admin.operations;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.admin.operations.AdminException.Kind;
import zabra.json.JsonFormat;
import zabra.json.JsonObject;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;

/**
 * A reply or a failure, as JSON between members and at the local socket.
 *
 * @param value the fields of the reply; empty for a failure
 */
public record Envelope(
        Optional<Map<String, Object>> value,
        String error,
        String message,
        Optional<Integer> status) {

    /** Makes a reply. */
    public interface Work {
        Record run() throws AdminException;
    }

    /** The JSON of the work's reply or failure. */
    public static JsonObject of(Work work) {
        try {
            return success(JsonRecords.write(work.run()));
        } catch (AdminException e) {
            return failure(e);
        }
    }

    /** The value is a JSON object, in a form that {@link JsonFormat#write} takes. */
    public static JsonObject success(Object value) {
        return new JsonObject().put("value", value);
    }

    public static JsonObject failure(AdminException failure) {
        return failure(failure.kind().code(), failure.getMessage(), failure.kind().status());
    }

    public static JsonObject failure(String error, String message, int status) {
        return JsonRecords.write(
                new Envelope(Optional.empty(), error, message, Optional.of(status)));
    }

    public static Envelope parse(String text) throws AdminException {
        try {
            return JsonRecords.read(Envelope.class, JsonReader.read(text));
        } catch (IOException | IllegalArgumentException e) {
            throw new AdminException(
                    Kind.NO_ANSWER, "its reply cannot be read: " + e.getMessage(), e);
        }
    }

    /** The reply to this call. */
    public <R extends Record> R open(Call<R> call) throws AdminException {
        if (value.isPresent()) {
            return call.read(value.get());
        }
        Kind kind =
                Stream.of(Kind.values())
                        .filter(each -> each.code().equals(error))
                        .findFirst()
                        .orElse(Kind.FAILED);
        throw call.explain(new AdminException(kind, message));
    }
}
