package zabra.server.console;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import zabra.json.JsonObject;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Stat;
import zabra.protocol.Zxid;

/** Answers the calls of the view Tree, with requests in the user's session. Thread-safe. */
final class TreeApi {
    /** The page gets the first part of larger data, and cannot edit it. */
    static final int DATA_BYTES_MAX = 256 << 10;

    private static final int FILTER_CHARACTERS_MAX = 200;
    private static final int SEQUENTIAL_FLAG = 2;

    private final TreeBrowser browser;

    TreeApi(TreeBrowser browser) {
        this.browser = browser;
    }

    JsonObject children(UserSession user, ApiRequest request) throws ApiException {
        String path = request.path();
        String text = request.text("filter");
        if (text.length() > FILTER_CHARACTERS_MAX) {
            throw ApiException.invalid("The search text is too long.");
        }
        // This request needs the same permission, and counts for the user's limits.
        user.request(OpCode.EXISTS, out -> out.writeString(path).writeBoolean(false));
        NameFilter filter = new NameFilter(text);
        return request.flag("deep")
                ? browser.search(path, filter, user.identities())
                : browser.list(path, filter, request.text("after"), user.identities());
    }

    static JsonObject get(UserSession user, ApiRequest request) throws ApiException {
        String path = request.path();
        JuteReader reply =
                user.request(OpCode.GET_DATA, out -> out.writeString(path).writeBoolean(false));
        byte[] data = Objects.requireNonNullElse(reply.readBuffer(), new byte[0]);
        List<Acl> acl = Acl.readList(user.request(OpCode.GET_ACL, out -> out.writeString(path)));
        return new JsonObject()
                .put("path", path)
                .put(
                        "data",
                        Base64.getEncoder()
                                .encodeToString(
                                        Arrays.copyOf(data, Math.min(data.length, DATA_BYTES_MAX))))
                .put("stat", json(Stat.read(reply)))
                .put(
                        "descendants",
                        user.request(OpCode.GET_ALL_CHILDREN_NUMBER, out -> out.writeString(path))
                                .readInt())
                .put(
                        "acl",
                        acl.stream()
                                .map(entry ->
                                        new JsonObject()
                                                .put("scheme", entry.id().scheme())
                                                .put("id", entry.id().id())
                                                .put("perms", entry.perms())));
    }

    static JsonObject create(UserSession user, ApiRequest request) throws ApiException {
        String path = request.path();
        byte[] data = request.base64("data");
        int flags = request.flag("sequential") ? SEQUENTIAL_FLAG : 0;
        List<Acl> acl = new ArrayList<>();
        for (ApiRequest entry : request.objects("acl")) {
            acl.add(new Acl(entry.number("perms"), new Id(entry.text("scheme"), entry.text("id"))));
        }
        JuteReader reply = user.request(OpCode.CREATE, createRecord(path, data, acl, flags));
        return new JsonObject().put("path", reply.readString());
    }

    static Consumer<JuteWriter> createRecord(String path, byte[] data, List<Acl> acl, int flags) {
        return out -> {
            out.writeString(path).writeBuffer(data);
            Acl.writeList(out, acl);
            out.writeInt(flags);
        };
    }

    static JsonObject set(UserSession user, ApiRequest request) throws ApiException {
        String path = request.path();
        byte[] data = request.base64("data");
        int version = versionIfUnchanged(user, path, request.text("mzxid"));
        user.request(
                OpCode.SET_DATA, out -> out.writeString(path).writeBuffer(data).writeInt(version));
        return new JsonObject();
    }

    static JsonObject delete(UserSession user, ApiRequest request) throws ApiException {
        String path = request.path();
        int version = versionIfUnchanged(user, path, request.text("mzxid"));
        user.request(OpCode.DELETE, out -> out.writeString(path).writeInt(version));
        return new JsonObject();
    }

    /**
     * The page sends the mzxid that it showed, because a znode that was deleted and created again
     * can have the same version.
     */
    private static int versionIfUnchanged(UserSession user, String path, String mzxid)
            throws ApiException {
        Stat now =
                Stat.read(
                        user.request(
                                OpCode.EXISTS, out -> out.writeString(path).writeBoolean(false)));
        if (!Zxid.toString(now.mzxid()).equals(mzxid)) {
            throw ApiException.of(ErrorCode.BADVERSION);
        }
        return now.version();
    }

    private static JsonObject json(Stat stat) {
        return new JsonObject()
                .put("czxid", Zxid.toString(stat.czxid()))
                .put("mzxid", Zxid.toString(stat.mzxid()))
                .put("pzxid", Zxid.toString(stat.pzxid()))
                .put("ctime", stat.ctime())
                .put("mtime", stat.mtime())
                .put("version", stat.version())
                .put("cversion", stat.cversion())
                .put("aversion", stat.aversion())
                .put(
                        "owner",
                        stat.ephemeralOwner() == 0
                                ? null
                                : "0x" + Long.toHexString(stat.ephemeralOwner()))
                .put("bytes", stat.dataLength())
                .put("children", stat.numChildren());
    }
}
