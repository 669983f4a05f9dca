package zabra.server.console;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import zabra.json.JsonObject;
import zabra.json.JsonReader;
import zabra.peer.port.AdminRequests;
import zabra.peer.tenant.LimitRule;
import zabra.peer.tenant.LimitText;
import zabra.protocol.Acl;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;

/**
 * Answers the calls of the view Load. It reads and writes the same znodes as {@code zabra top}, so
 * the peer decides who may.
 */
final class LoadApi {
    static final List<String> REPORTS =
            List.of("load", "subtrees", "events", "znode", "sessions", "limits");

    private static final String ROOT = AdminRequests.PATH + "/";

    private LoadApi() {}

    static Object report(String name, UserSession user, ApiRequest request) throws ApiException {
        String path = ROOT + name + request.text("of");
        try {
            return JsonReader.read(get(user, path).readString());
        } catch (IOException e) {
            throw ApiException.invalid("There is no such report.");
        }
    }

    static JsonObject disconnect(UserSession user, ApiRequest request) throws ApiException {
        return delete(user, ROOT + "connections/" + request.text("session"));
    }

    static JsonObject expire(UserSession user, ApiRequest request) throws ApiException {
        return delete(user, ROOT + "sessions/" + request.text("session"));
    }

    static JsonObject setLimit(UserSession user, ApiRequest request) throws ApiException {
        String name = request.text("name");
        Map<String, String> fields = request.texts("fields");
        return editLimits(
                user,
                request.number("version"),
                text -> LimitText.with(text, LimitRule.of(name, fields)));
    }

    static JsonObject removeLimit(UserSession user, ApiRequest request) throws ApiException {
        String name = request.text("name");
        return editLimits(user, request.number("version"), text -> LimitText.without(text, name));
    }

    /**
     * Fails unless the limits still have the version that the user saw, which is -1 if there were
     * none.
     */
    private static JsonObject editLimits(UserSession user, int version, UnaryOperator<String> edit)
            throws ApiException {
        String old = version < 0 ? null : get(user, LimitText.PATH).readString();
        String text;
        try {
            text = edit.apply(old == null ? "" : old);
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("This limit is not valid: " + e.getMessage() + ".");
        }
        if (version < 0) {
            send(
                    user,
                    OpCode.CREATE,
                    TreeApi.createRecord(
                            LimitText.PATH,
                            text.getBytes(StandardCharsets.UTF_8),
                            parentAcl(user),
                            0));
        } else {
            send(
                    user,
                    OpCode.SET_DATA,
                    out -> out.writeString(LimitText.PATH).writeString(text).writeInt(version));
        }
        return new JsonObject();
    }

    /** See {@link LimitText#PARENT}. */
    private static List<Acl> parentAcl(UserSession user) throws ApiException {
        try {
            return Acl.readList(
                    user.request(OpCode.GET_ACL, out -> out.writeString(LimitText.PARENT)));
        } catch (ApiException e) {
            if (e.code().equals("NOAUTH")) {
                return Acl.READABLE;
            }
            throw e;
        }
    }

    private static JsonObject delete(UserSession user, String path) throws ApiException {
        send(user, OpCode.DELETE, out -> out.writeString(path).writeInt(-1));
        return new JsonObject();
    }

    private static JuteReader get(UserSession user, String path) throws ApiException {
        return send(user, OpCode.GET_DATA, out -> out.writeString(path).writeBoolean(false));
    }

    /** Explains errors without the znodes, which the user does not see. */
    private static JuteReader send(UserSession user, OpCode op, Consumer<JuteWriter> record)
            throws ApiException {
        try {
            return user.request(op, record);
        } catch (ApiException e) {
            throw switch (e.code()) {
                case "NOAUTH" ->
                        new ApiException(
                                403,
                                "NOT_ADMINISTRATOR",
                                "This shows the paths and identities of other clients. Log in as"
                                        + " the super user, or with an identity that"
                                        + " load.administrators names.");
                case "NONODE" -> new ApiException(404, e.code(), "This server does not know it.");
                case "BADVERSION", "NODEEXISTS" ->
                        new ApiException(
                                409,
                                e.code(),
                                "Somebody else has changed the limits. Cancel, and look at them"
                                        + " again.");
                default -> e;
            };
        }
    }
}
