package zabra.server.administration.control;

import java.util.List;
import java.util.Map;
import zabra.admin.operations.Envelope;
import zabra.json.JsonObject;
import zabra.json.JsonRecords;

/** Translates the calls that other members pass on. Thread-safe. */
public record QuorumEntrance(Dispatcher dispatcher) {

    public void addTo(MemberRequests requests) {
        for (String service : List.of(MemberCall.REPORTS, MemberCall.FACTS, MemberCall.ACCESS)) {
            requests.serve(service, this::answer);
        }
    }

    private JsonObject answer(Map<String, Object> request) {
        MemberCall asked = JsonRecords.read(MemberCall.class, request);
        return Envelope.of(() -> dispatcher.run(asked.caller(), asked.call()));
    }
}
