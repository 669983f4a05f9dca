package zabra.peer.tenant;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.tree.acl.Acls;
import zabra.tree.acl.IpAuthProvider;

/**
 * One limit as an administrator has set it. It applies where all its conditions match.
 *
 * @param path a subtree; null for any
 * @param identity {@code scheme:name}; null for any
 * @param address an IP address or a network; null for any
 * @param perSession whether each session has the whole amount, instead of all together
 * @param enforced false if it only counts what exceeds it
 */
public record LimitRule(
        String name,
        String path,
        String identity,
        String address,
        boolean perSession,
        boolean enforced,
        SortedMap<Resource, Long> max) {
    private static final int VALUE_CHARS_MAX = 500;
    private static final IpAuthProvider IP = new IpAuthProvider();

    /**
     * Makes a rule of the fields that {@link #fields} returns.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static LimitRule of(String name, Map<String, String> fields) {
        require(
                name.matches("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}"),
                "a limit's name has 1 to 64 letters, digits, dots, dashes and underscores");
        Map<String, String> left = new TreeMap<>(fields);
        left.forEach((key, value) ->
                require(
                        value.length() <= VALUE_CHARS_MAX
                                && value.chars().noneMatch(Printable::isControl),
                        key
                                + " is longer than "
                                + VALUE_CHARS_MAX
                                + " characters or has control characters"));
        String path = left.remove("path");
        String identity = left.remove("identity");
        String address = left.remove("address");
        String per = left.remove("per");
        String mode = left.remove("mode");
        require(
                path == null || Paths.isValid(path),
                "the path must look like /app, without a slash at its end");
        require(
                identity == null || identity.matches("[^:]+:.+"),
                "the identity must look like sasl:bob or digest:bob");
        require(
                address == null || IP.isValid(address),
                "the address must look like 10.0.0.7 or 10.0.0.0/24");
        require(per == null || per.equals("session"), "per must be session");
        require(
                mode == null || mode.equals("enforce") || mode.equals("report"),
                "mode must be enforce or report");
        require(
                path != null || identity != null || address != null,
                "a limit needs a path, an identity or an address. The path / matches all znodes");
        SortedMap<Resource, Long> max = new TreeMap<>();
        for (Resource resource : Resource.values()) {
            String amount = left.remove(resource.key());
            if (amount != null) {
                max.put(resource, amount(resource, amount));
            }
        }
        require(left.isEmpty(), "unknown fields " + left.keySet());
        require(
                !max.isEmpty(),
                "a limit needs a number of requests, bytes, watches, sessions or ephemerals");
        require(
                per == null || !max.containsKey(Resource.SESSIONS),
                "sessions cannot be limited per session");
        return new LimitRule(
                name,
                path,
                identity,
                address,
                per != null,
                !"report".equals(mode),
                Collections.unmodifiableSortedMap(max));
    }

    private static long amount(Resource resource, String text) {
        int min = resource.isRate() ? 1 : 0;
        require(
                text.matches("[0-9]{1,12}") && Long.parseLong(text) >= min,
                resource.key()
                        + " must be a whole number from "
                        + min
                        + ", with at most 12 digits");
        return Long.parseLong(text);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    public String mode() {
        return enforced ? "enforce" : "report";
    }

    /** Everything except the name. */
    public SequencedMap<String, String> fields() {
        SequencedMap<String, String> fields = new LinkedHashMap<>();
        fields.put("path", path);
        fields.put("identity", identity);
        fields.put("address", address);
        fields.put("per", perSession ? "session" : null);
        max.forEach((resource, amount) -> fields.put(resource.key(), amount.toString()));
        fields.put("mode", mode());
        fields.values().removeIf(Objects::isNull);
        return fields;
    }

    boolean limits(Resource resource) {
        return max.containsKey(resource);
    }

    boolean covers(String znode) {
        return path == null || Paths.isIn(znode, path);
    }

    /** An identity matches as in an ACL, or by the name that reports show. */
    boolean matches(List<Id> identities, Acls acls) {
        boolean byAddress =
                address == null
                        || identities.stream()
                                .anyMatch(id ->
                                        id.scheme().equals(IpAuthProvider.SCHEME)
                                                && IP.matches(id.id(), address));
        return byAddress
                && (identity == null
                        || Stream.concat(identities.stream(), acls.whoAmI(identities).stream())
                                .anyMatch(id -> identity.equals(id.scheme() + ":" + id.id())));
    }
}
