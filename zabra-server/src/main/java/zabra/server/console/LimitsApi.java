package zabra.server.console;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import zabra.admin.review.LimitReview;
import zabra.json.JsonObject;
import zabra.peer.tenant.LimitText;
import zabra.protocol.Acl;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;

/**
 * Changes the limits. It writes the same znode as {@code zabra limit}, so the peer decides who may.
 */
final class LimitsApi {
    private LimitsApi() {}

    static JsonObject setLimit(UserSession user, ApiRequest request) throws ApiException {
        String name = request.text("name");
        Map<String, String> fields = request.texts("fields");
        return editLimits(
                user,
                request.number("version"),
                text -> LimitText.with(text, LimitReview.read(name, fields)));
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
                case "NOAUTH" -> LoadApi.notAdministrator(user);
                case "NONODE", "BADVERSION", "NODEEXISTS" ->
                        new ApiException(
                                409,
                                e.code(),
                                "Somebody else has changed the limits just now. Try again.");
                default -> e;
            };
        }
    }
}
