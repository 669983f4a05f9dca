package zabra.admin.reports;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.peer.access.TypedIdentity;
import zabra.peer.load.ClientInfo;

/**
 * Selects a page of the list of sessions.
 *
 * @param after the page begins behind this id; 0 for the first page
 * @param rows the most sessions that one server reports, at least 1
 * @param limited whether to list only sessions that a limit slows
 * @param text a part of the id, the address or an identity, in any case, or a whole identity as
 *     {@link TypedIdentity} reads it; empty for all
 */
public record SessionQuery(long after, int rows, boolean limited, String text) {
    private static final Pattern IDENTITY = Pattern.compile("\\w+:.+");

    public SessionQuery {
        if (rows < 1) {
            throw new IllegalArgumentException("a page needs at least one row");
        }
        text = text.strip().toLowerCase(Locale.ROOT);
    }

    /**
     * Reads what {@link #encode} writes. Each field may be left out.
     *
     * @throws IllegalArgumentException if a field is unknown or invalid
     */
    public static SessionQuery parse(String encoded) {
        Map<String, String> fields =
                new HashMap<>(
                        Map.of("after", "0x0", "rows", "1000", "limited", "false", "text", ""));
        for (String field : encoded.isEmpty() ? new String[0] : encoded.split("&", -1)) {
            String[] pair = field.split("=", 2);
            if (pair.length < 2
                    || fields.put(pair[0], URLDecoder.decode(pair[1], StandardCharsets.UTF_8))
                            == null) {
                throw new IllegalArgumentException("unknown field " + pair[0]);
            }
        }
        return new SessionQuery(
                id(fields.get("after")),
                Integer.parseInt(fields.get("rows")),
                Boolean.parseBoolean(fields.get("limited")),
                fields.get("text"));
    }

    /** Reads a session id, such as {@code 0x1a2b}. */
    public static long id(String text) {
        return Long.parseUnsignedLong(text.replaceFirst("^0x", ""), 16);
    }

    /** The form of a URL's query, which is a valid name of a znode. */
    public String encode() {
        return "after=0x"
                + Long.toHexString(after)
                + "&rows="
                + rows
                + "&limited="
                + limited
                + "&text="
                + URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    public boolean matches(ClientInfo client) {
        return (!limited || client.limitedBy() != null)
                && Stream.concat(
                                Stream.of(
                                        "0x" + Long.toHexString(client.sessionId()),
                                        client.address()),
                                client.identities().stream())
                        .map(each -> each.toLowerCase(Locale.ROOT))
                        .anyMatch(each -> each.contains(text) || namesIdentity(each));
    }

    private boolean namesIdentity(String shown) {
        return IDENTITY.matcher(text).matches()
                && TypedIdentity.parse(text).withoutSecret().covers(shown);
    }
}
