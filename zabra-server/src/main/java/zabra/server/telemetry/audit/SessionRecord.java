package zabra.server.telemetry.audit;

import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import zabra.json.JsonObject;
import zabra.json.JsonReader;
import zabra.protocol.Id;
import zabra.protocol.Zxid;
import zabra.tree.acl.Acls;

/**
 * A connection that wrote in a session.
 *
 * @param identities each as {@code scheme:name}, without secrets
 */
public record SessionRecord(long session, Instant time, String address, List<String> identities) {
    private static final int IDENTITIES_MAX = 4;
    private static final int IDENTITY_LENGTH_MAX = 200;

    static SessionRecord of(long session, long timeMillis, String address, List<Id> identities) {
        return new SessionRecord(
                session,
                Instant.ofEpochMilli(timeMillis),
                address.substring(address.indexOf('/') + 1),
                identities.stream()
                        .filter(id -> !id.scheme().equals("ip"))
                        .limit(IDENTITIES_MAX)
                        .map(SessionRecord::name)
                        .toList());
    }

    private static String name(Id id) {
        String name =
                switch (id.scheme()) {
                    case "digest", "sasl", "x509", "san", Acls.LOCAL_SCHEME ->
                            id.scheme() + ":" + AuditEntry.name(id);
                    // The id of another scheme may be a secret.
                    default -> id.scheme();
                };
        return name.substring(0, Math.min(name.length(), IDENTITY_LENGTH_MAX));
    }

    /** Empty for a line that a crash has cut. */
    static Optional<SessionRecord> parse(String line) {
        try {
            if (JsonReader.read(line) instanceof Map<?, ?> json
                    && json.get("session") instanceof String session
                    && json.get("time") instanceof String time
                    && json.get("address") instanceof String address
                    && json.get("identities") instanceof List<?> identities) {
                return Optional.of(
                        new SessionRecord(
                                Long.parseUnsignedLong(session.replace("0x", ""), 16),
                                Instant.parse(time),
                                address,
                                identities.stream().map(String::valueOf).toList()));
            }
            return Optional.empty();
        } catch (IOException | NumberFormatException | DateTimeException e) {
            return Optional.empty();
        }
    }

    public JsonObject json() {
        return new JsonObject()
                .put("session", Zxid.toString(session))
                .put("time", time)
                .put("address", address)
                .put("identities", identities);
    }
}
