package zabra.tools.subtree;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import zabra.json.JsonObject;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.Id;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.tools.files.FileJson;
import zabra.tools.text.AclLetters;

/** Converts a znode to and from its line in an export. */
final class NodeJson {
    private NodeJson() {}

    static JsonObject write(Node node) {
        JsonObject json = new JsonObject().put("path", node.path());
        if (node.data() == null) {
            json.put("data", null);
        }
        FileJson.data(json, node.bytes());
        FileJson.acl(json, node.acl());
        json.put("kind", node.kind().name().toLowerCase(Locale.ROOT));
        if (node.kind() == Node.Kind.TTL) {
            json.put("ttl", node.ttlMillis());
        }
        Node.Revision revision = node.revision();
        return json.put("sequence", node.sequence())
                .put("mzxid", Zxid.toString(revision.mzxid()))
                .put("pzxid", Zxid.toString(revision.pzxid()))
                .put("version", revision.version())
                .put("aversion", revision.aversion());
    }

    /** Fails with an {@link IllegalArgumentException} if a field is missing or invalid. */
    static Node read(Map<?, ?> json) {
        Node.Kind kind = Node.Kind.valueOf(text(json, "kind").toUpperCase(Locale.ROOT));
        long ttl =
                kind == Node.Kind.TTL
                        ? EphemeralOwner.ttlMillis(EphemeralOwner.ofTtl(number(json, "ttl")))
                        : 0;
        if (!(json.get("acl") instanceof List<?> acl) || acl.isEmpty()) {
            throw invalid("acl");
        }
        return new Node(
                text(json, "path"),
                data(json),
                acl.stream().map(entry -> acl(String.valueOf(entry))).toList(),
                kind,
                ttl,
                (int) number(json, "sequence"),
                new Node.Revision(
                        zxid(json, "mzxid"),
                        zxid(json, "pzxid"),
                        (int) number(json, "version"),
                        (int) number(json, "aversion")));
    }

    private static Slice data(Map<?, ?> json) {
        if (json.containsKey("data") == json.containsKey("base64")) {
            throw new IllegalArgumentException("expected either data or base64");
        }
        if (json.containsKey("base64")) {
            return Slice.of(Base64.getDecoder().decode(text(json, "base64")));
        }
        return json.get("data") == null
                ? null
                : Slice.of(text(json, "data").getBytes(StandardCharsets.UTF_8));
    }

    private static Acl acl(String text) {
        int first = text.indexOf(':');
        int last = text.lastIndexOf(':');
        if (first == last) {
            throw invalid("acl");
        }
        int permissions = 0;
        for (int i = last + 1; i < text.length(); i++) {
            int bit = AclLetters.bit(text.charAt(i));
            if (bit == 0) {
                throw invalid("acl");
            }
            permissions |= bit;
        }
        return new Acl(
                permissions, new Id(text.substring(0, first), text.substring(first + 1, last)));
    }

    static String text(Map<?, ?> json, String field) {
        if (json.get(field) instanceof String text) {
            return text;
        }
        throw invalid(field);
    }

    static long number(Map<?, ?> json, String field) {
        if (json.get(field) instanceof Number number) {
            return number.longValue();
        }
        throw invalid(field);
    }

    private static long zxid(Map<?, ?> json, String field) {
        return Long.parseUnsignedLong(text(json, field).replace("0x", ""), 16);
    }

    private static IllegalArgumentException invalid(String field) {
        return new IllegalArgumentException("the field " + field + " is missing or invalid");
    }
}
