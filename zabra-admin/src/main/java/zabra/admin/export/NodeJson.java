package zabra.admin.export;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import zabra.json.JsonObject;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.Id;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;

/** Converts a znode to and from its line in an export. */
public final class NodeJson {
    private static final String KINDS = "persistent, ephemeral, container or ttl";
    private static final String ACL = "a list such as [\"world:anyone:cdrwa\"]";

    private NodeJson() {}

    public static JsonObject write(Node node) {
        JsonObject json = new JsonObject().put("path", node.path());
        if (node.data() == null) {
            json.put("data", null);
        }
        putData(json, node.bytes());
        putAcl(json, node.acl());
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

    /** Adds valid UTF-8 as {@code data}, other bytes as {@code base64}, and nothing for null. */
    public static void putData(JsonObject json, byte @Nullable [] data) {
        if (data == null) {
            return;
        }
        Optional<String> text = asText(data);
        if (text.isPresent()) {
            json.put("data", text.get());
        } else {
            json.put("base64", Base64.getEncoder().encodeToString(data));
        }
    }

    /** Empty unless the data is valid UTF-8. */
    public static Optional<String> asText(byte[] data) {
        // This form of decode returns an error. An exception would cost more than the whole znode.
        CharBuffer text = CharBuffer.allocate(data.length);
        return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(data), text, true)
                        .isError()
                ? Optional.empty()
                : Optional.of(text.flip().toString());
    }

    /** As {@code scheme:id:cdrwa}. */
    public static void putAcl(JsonObject json, List<Acl> acl) {
        List<String> entries = new ArrayList<>(acl.size());
        acl.forEach(each -> entries.add(entry(each)));
        json.put("acl", entries);
    }

    public static String entry(Acl acl) {
        return acl.id().scheme() + ":" + acl.id().id() + ":" + AclLetters.of(acl.perms());
    }

    /**
     * Fails with an {@link IllegalArgumentException} if a field is missing or invalid. The numbers
     * of the stat may be missing, because a person who adds a znode cannot know them.
     */
    public static Node read(Map<?, ?> json) {
        Node.Kind kind =
                parsed(
                        json,
                        "kind",
                        name -> Node.Kind.valueOf(name.toUpperCase(Locale.ROOT)),
                        KINDS);
        long ttl =
                kind == Node.Kind.TTL ? number(json, "ttl", 1, EphemeralOwner.TTL_MAX_MILLIS) : 0;
        if (!(json.get("acl") instanceof List<?> acl) || acl.isEmpty()) {
            throw invalid("acl", ACL);
        }
        return new Node(
                text(json, "path"),
                data(json),
                acl.stream().map(entry -> acl(String.valueOf(entry))).toList(),
                kind,
                ttl,
                integer(json, "sequence"),
                new Node.Revision(
                        json.containsKey("mzxid") ? zxid(json, "mzxid") : 0,
                        json.containsKey("pzxid") ? zxid(json, "pzxid") : 0,
                        integer(json, "version"),
                        integer(json, "aversion")));
    }

    private static @Nullable Slice data(Map<?, ?> json) {
        if (json.containsKey("data") == json.containsKey("base64")) {
            throw new IllegalArgumentException("expected either data or base64");
        }
        if (json.containsKey("base64")) {
            return Slice.of(
                    parsed(json, "base64", Base64.getDecoder()::decode, "Base64 in quotes"));
        }
        return json.get("data") == null
                ? null
                : Slice.of(text(json, "data").getBytes(StandardCharsets.UTF_8));
    }

    private static Acl acl(String text) {
        int first = text.indexOf(':');
        int last = text.lastIndexOf(':');
        if (first == last) {
            throw invalid("acl", ACL);
        }
        int permissions = 0;
        for (int i = last + 1; i < text.length(); i++) {
            int bit = AclLetters.bit(text.charAt(i));
            if (bit == 0) {
                throw invalid("acl", ACL);
            }
            permissions |= bit;
        }
        return new Acl(
                permissions, new Id(text.substring(0, first), text.substring(first + 1, last)));
    }

    /** Half a surrogate pair has no bytes in UTF-8, and would become a question mark. */
    private static String text(Map<?, ?> json, String field) {
        if (json.get(field) instanceof String text && !hasHalfPair(text)) {
            return text;
        }
        throw invalid(field, "text in quotes");
    }

    private static boolean hasHalfPair(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))
                    && !Character.isSupplementaryCodePoint(text.codePointAt(i++))) {
                return true;
            }
        }
        return false;
    }

    public static long number(Map<?, ?> json, String field, long least, long most) {
        Object value = json.get(field);
        if (value instanceof Integer || value instanceof Long) {
            long number = ((Number) value).longValue();
            if (number >= least && number <= most) {
                return number;
            }
        }
        throw invalid(field, "a whole number from " + least + " to " + most);
    }

    private static int integer(Map<?, ?> json, String field) {
        return json.containsKey(field)
                ? (int) number(json, field, Integer.MIN_VALUE, Integer.MAX_VALUE)
                : 0;
    }

    public static long zxid(Map<?, ?> json, String field) {
        return parsed(
                json,
                field,
                text -> Long.parseUnsignedLong(text.replace("0x", ""), 16),
                "a zxid such as \"0x2a\"");
    }

    private static <T> T parsed(
            Map<?, ?> json, String field, Function<String, T> parser, String expected) {
        try {
            return parser.apply(text(json, field));
        } catch (IllegalArgumentException _) {
            throw invalid(field, expected);
        }
    }

    private static IllegalArgumentException invalid(String field, String expected) {
        return new IllegalArgumentException("the field " + field + " must be " + expected);
    }
}
