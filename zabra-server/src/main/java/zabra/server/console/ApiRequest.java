package zabra.server.console;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import zabra.json.JsonObject;
import zabra.json.JsonReader;
import zabra.peer.access.TypedIdentity;
import zabra.peer.access.TypedPath;
import zabra.protocol.Acl;
import zabra.protocol.Id;

/** The JSON object that the page sends with a call. */
record ApiRequest(Map<?, ?> fields) {
    /** Has room for the largest data that the page can edit, in base64. */
    private static final int BYTES_MAX = 2 * TreeApi.DATA_BYTES_MAX;

    static ApiRequest read(InputStream body) throws ApiException {
        try {
            byte[] bytes = body.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new ApiException(413, "INVALID", "This is too large for the console.");
            }
            return parse(new String(bytes, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw ApiException.invalid("The request is incomplete.");
        }
    }

    static ApiRequest parse(String json) throws ApiException {
        try {
            return of(JsonReader.read(json));
        } catch (IOException e) {
            throw ApiException.invalid("The request is not JSON.");
        }
    }

    private static ApiRequest of(Object value) throws ApiException {
        if (value instanceof Map<?, ?> fields) {
            return new ApiRequest(fields);
        }
        throw ApiException.invalid("Expected a JSON object.");
    }

    boolean has(String name) {
        return fields.containsKey(name);
    }

    String text(String name) throws ApiException {
        return field(name, String.class);
    }

    int number(String name) throws ApiException {
        return field(name, Integer.class);
    }

    long zxid(String name) throws ApiException {
        String text = text(name);
        if (!text.matches("0x\\p{XDigit}{1,16}")) {
            throw ApiException.invalid("The field " + name + " is no zxid.");
        }
        return Long.parseUnsignedLong(text.substring(2), 16);
    }

    boolean flag(String name) throws ApiException {
        return field(name, Boolean.class);
    }

    String path() throws ApiException {
        try {
            return TypedPath.parse(text("path"));
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid(e);
        }
    }

    TypedIdentity identity() throws ApiException {
        try {
            return TypedIdentity.parse(text("identity"));
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid(e);
        }
    }

    ApiRequest object(String name) throws ApiException {
        return of(fields.get(name));
    }

    /** Reads the field {@code identities}, as {@link #json} writes it. */
    List<Id> identities() throws ApiException {
        List<Id> identities = new ArrayList<>();
        for (ApiRequest each : objects("identities")) {
            identities.add(each.id());
        }
        return List.copyOf(identities);
    }

    static List<JsonObject> json(List<Id> identities) {
        return identities.stream()
                .map(id -> new JsonObject().put("scheme", id.scheme()).put("id", id.id()))
                .toList();
    }

    /** An entry has the {@code identity} that the user has typed, or a stored scheme and id. */
    List<Acl> acl() throws ApiException {
        List<Acl> acl = new ArrayList<>();
        for (ApiRequest entry : objects("acl")) {
            acl.add(
                    new Acl(
                            entry.number("perms"),
                            entry.has("identity") ? entry.identity().id() : entry.id()));
        }
        return acl;
    }

    private Id id() throws ApiException {
        return new Id(text("scheme"), text("id"));
    }

    /** Null if the field is null. */
    byte[] base64(String name) throws ApiException {
        if (has(name) && fields.get(name) == null) {
            return null;
        }
        try {
            return Base64.getDecoder().decode(text(name));
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("The field " + name + " is not base64.");
        }
    }

    Map<String, String> texts(String name) throws ApiException {
        Map<String, String> texts = new HashMap<>();
        of(fields.get(name))
                .fields
                .forEach((key, value) -> texts.put(key.toString(), String.valueOf(value)));
        return texts;
    }

    List<ApiRequest> objects(String name) throws ApiException {
        List<ApiRequest> objects = new ArrayList<>();
        for (Object item : field(name, List.class)) {
            objects.add(of(item));
        }
        return objects;
    }

    private <T> T field(String name, Class<T> type) throws ApiException {
        if (!type.isInstance(fields.get(name))) {
            throw ApiException.invalid("The field " + name + " is missing or invalid.");
        }
        return type.cast(fields.get(name));
    }

    /** Without the fields, because one may be a password. */
    @Override
    public String toString() {
        return "ApiRequest";
    }
}
