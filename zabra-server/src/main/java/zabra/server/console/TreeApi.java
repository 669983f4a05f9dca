package zabra.server.console;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import zabra.json.JsonObject;
import zabra.peer.access.TypedIdentity;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Printable;
import zabra.protocol.Stat;
import zabra.protocol.Zxid;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.IdentityMistakes;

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
        if (request.has("around")) {
            return browser.listAround(path, request.text("around"), user.identities());
        }
        NameFilter filter = new NameFilter(text);
        return request.flag("deep")
                ? browser.search(path, filter, user.identities())
                : browser.list(path, filter, request.text("after"), user.identities());
    }

    JsonObject get(UserSession user, ApiRequest request) throws ApiException {
        String path = request.path();
        JuteReader reply =
                user.request(OpCode.GET_DATA, out -> out.writeString(path).writeBoolean(false));
        byte[] data = reply.readBuffer();
        List<Acl> acl = Acl.readList(user.request(OpCode.GET_ACL, out -> out.writeString(path)));
        return new JsonObject()
                .put("path", path)
                .put("data", piece(data, 0))
                .put("stat", json(Stat.read(reply)))
                .put("zxid", Zxid.toString(browser.zxid()))
                .put("descendants", descendants(user, path))
                .put("acl", json(acl));
    }

    /**
     * The permission admin is enough for this, so a user can repair an ACL that forbids reading.
     */
    static JsonObject acl(UserSession user, ApiRequest request) throws ApiException {
        String path = request.path();
        JuteReader reply = user.request(OpCode.GET_ACL, out -> out.writeString(path));
        List<Acl> acl = Acl.readList(reply);
        return new JsonObject()
                .put("path", path)
                .put("acl", json(acl))
                .put("stat", json(Stat.read(reply)));
    }

    static List<JsonObject> json(List<Acl> acl) {
        return acl.stream()
                .map(entry ->
                        new JsonObject()
                                .put("scheme", entry.id().scheme())
                                .put("id", entry.id().id())
                                .put("perms", entry.perms()))
                .toList();
    }

    /** One piece of the data, if the znode is unchanged. */
    static JsonObject download(UserSession user, ApiRequest request) throws ApiException {
        String path = request.path();
        JuteReader reply =
                user.request(OpCode.GET_DATA, out -> out.writeString(path).writeBoolean(false));
        byte[] data = reply.readBuffer();
        checkUnchanged(Stat.read(reply).mzxid(), request.text("mzxid"));
        return new JsonObject().put("data", piece(data, request.number("offset")));
    }

    /** At most {@link #DATA_BYTES_MAX} bytes, in base64. */
    static String piece(byte[] data, int offset) {
        if (data == null) {
            return null;
        }
        int from = Math.clamp(offset, 0, data.length);
        return Base64.getEncoder()
                .encodeToString(
                        Arrays.copyOfRange(
                                data, from, from + Math.min(data.length - from, DATA_BYTES_MAX)));
    }

    private static int descendants(UserSession user, String path) throws ApiException {
        return user.request(OpCode.GET_ALL_CHILDREN_NUMBER, out -> out.writeString(path)).readInt();
    }

    static JsonObject create(UserSession user, ApiRequest request) throws ApiException {
        String path = request.path();
        byte[] data = data(request);
        int flags = request.flag("sequential") ? SEQUENTIAL_FLAG : 0;

        JuteReader reply =
                user.request(OpCode.CREATE, createRecord(path, data, request.acl(), flags));
        return new JsonObject().put("path", reply.readString());
    }

    /** Refuses data that the page could not edit again. */
    private static byte[] data(ApiRequest request) throws ApiException {
        byte[] data = request.base64("data");
        if (data != null && data.length > DATA_BYTES_MAX) {
            throw ApiException.invalid(
                    "The console saves at most "
                            + (DATA_BYTES_MAX >> 10)
                            + " KiB of data. Use zabra set for more.");
        }
        return data;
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
        byte[] data = data(request);
        int version = versionIfUnchanged(user, path, request.text("mzxid"));
        user.request(
                OpCode.SET_DATA, out -> out.writeString(path).writeBuffer(data).writeInt(version));
        return new JsonObject();
    }

    /** A user who may not read the znode has seen no mzxid. */
    static JsonObject delete(UserSession user, ApiRequest request) throws ApiException {
        String path = request.path();
        int version =
                request.has("mzxid") ? versionIfUnchanged(user, path, request.text("mzxid")) : -1;
        try {
            user.request(OpCode.DELETE, out -> out.writeString(path).writeInt(version));
        } catch (ApiException e) {
            throw e.code().equals(ErrorCode.BADARGUMENTS.name())
                    ? ApiException.invalid("The servers need this znode, so nobody can delete it.")
                    : e;
        }
        return new JsonObject();
    }

    JsonObject setAcl(UserSession user, ApiRequest request) throws ApiException {
        String path = request.path();
        List<Acl> acl = request.acl();
        int version = request.number("aversion");
        List<String> warnings = mistakes(request.objects("acl"));
        JuteReader stored = user.request(OpCode.GET_ACL, out -> out.writeString(path));
        Acl.readList(stored);
        checkUnchanged(Stat.read(stored).czxid(), request.text("czxid"));
        boolean losesAccess = !browser.keepsAccess(acl, user.identities());
        if (losesAccess) {
            warnings.add(
                    "With this ACL you lose the permission read or admin. Without admin, you cannot"
                            + " change the ACL back.");
        }
        if (!warnings.isEmpty() && !request.flag("confirmed")) {
            throw new ApiException(
                    409, losesAccess ? "LOSES_ACCESS" : "DOUBTFUL", String.join(" ", warnings));
        }
        user.request(
                OpCode.SET_ACL,
                out -> {
                    out.writeString(path);
                    Acl.writeList(out, acl);
                    out.writeInt(version);
                });
        return new JsonObject();
    }

    /** The warnings about typed entries. A password must never be stored, so that is refused. */
    private List<String> mistakes(List<ApiRequest> entries) throws ApiException {
        List<String> warnings = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            if (!entries.get(i).has("identity")) {
                continue;
            }
            TypedIdentity identity = entries.get(i).identity();
            String place = "Entry " + (i + 1) + ": ";
            if (identity.scheme().equals(DigestAuthProvider.SCHEME)
                    && IdentityMistakes.ofHash(identity.name(), browser.hashBytes()).isPresent()) {
                throw ApiException.invalid(
                        place
                                + "a digest entry needs the hash, not the password. For SHA-1:"
                                + " printf USER:PASSWORD | openssl sha1 -binary | base64");
            }
            identity.mistakeInAcl(browser.hashBytes())
                    .ifPresent(text -> warnings.add(Printable.line(place + text + ".")));
        }
        return warnings;
    }

    /**
     * The page sends the mzxid that it showed, because a znode that was deleted and created again
     * can have the same version.
     */
    static int versionIfUnchanged(UserSession user, String path, String mzxid) throws ApiException {
        Stat now = stat(user, path);
        checkUnchanged(now.mzxid(), mzxid);
        return now.version();
    }

    static Stat stat(UserSession user, String path) throws ApiException {
        return Stat.read(
                user.request(OpCode.EXISTS, out -> out.writeString(path).writeBoolean(false)));
    }

    private static void checkUnchanged(long zxid, String shown) throws ApiException {
        if (!Zxid.toString(zxid).equals(shown)) {
            throw ApiException.of(ErrorCode.BADVERSION);
        }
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
