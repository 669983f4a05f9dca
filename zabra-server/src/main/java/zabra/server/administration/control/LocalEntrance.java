package zabra.server.administration.control;

import java.io.IOException;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Call;
import zabra.admin.operations.Envelope;
import zabra.admin.operations.LocalRequest;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;

/** Translates the calls at the local socket, which need no session. Thread-safe. */
public record LocalEntrance(Dispatcher dispatcher) {

    /** Answers the JSON of a {@link LocalRequest} with that of an {@link Envelope}. */
    public String answer(String json) {
        return Envelope.of(() -> run(parse(json))).toString();
    }

    private Record run(LocalRequest request) throws AdminException {
        return dispatcher.runOn(
                request.server().orElse(dispatcher.ownId()),
                Caller.localUser(),
                Call.parse(request.delete(), request.path()));
    }

    private static LocalRequest parse(String json) throws AdminException {
        try {
            return JsonRecords.read(LocalRequest.class, JsonReader.read(json));
        } catch (IOException | IllegalArgumentException e) {
            throw new AdminException(
                    AdminException.Kind.INVALID,
                    "it cannot read the request: " + e.getMessage(),
                    e);
        }
    }
}
