package zabra.network.sasl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds out with which password a client has made its DIGEST-MD5 response (RFC 2831). The JDK tests
 * only one password in an exchange, so the server must choose first. The JDK still decides on the
 * login: a wrong answer of this class can only refuse a client.
 *
 * <p>Each character of a string here stands for one byte.
 */
final class DigestResponse {
    /** The limit of the RFC. */
    private static final int BYTES_MAX = 4096;

    private static final Pattern DIRECTIVE =
            Pattern.compile(
                    "\\G[\\s,]*+([\\w-]++)\\s*+=\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([^,\\s]*+))");

    private static final Pattern ESCAPED = Pattern.compile("\\\\(.)");

    private final Map<String, String> directives = new HashMap<>();

    DigestResponse(byte[] token) {
        Matcher each =
                DIRECTIVE.matcher(
                        new String(token, 0, Math.min(token.length, BYTES_MAX), ISO_8859_1));
        while (each.find()) {
            directives.put(
                    each.group(1).toLowerCase(Locale.ROOT),
                    each.group(2) == null
                            ? each.group(3)
                            : ESCAPED.matcher(each.group(2)).replaceAll("$1"));
        }
    }

    boolean isMadeWith(String user, String password) {
        String secret = hash(String.join(":", encode(user), get("realm"), encode(password)));
        String first = String.join(":", secret, get("nonce"), get("cnonce"));
        if (directives.containsKey("authzid")) {
            first += ":" + get("authzid");
        }
        String expected =
                String.join(
                        ":",
                        hex(hash(first)),
                        get("nonce"),
                        get("nc"),
                        get("cnonce"),
                        "auth",
                        hex(hash("AUTHENTICATE:" + get("digest-uri"))));
        return hex(hash(expected)).equals(get("response"));
    }

    private String get(String directive) {
        return directives.getOrDefault(directive, "");
    }

    /** The RFC takes ISO 8859-1 for a text that fits this charset, and else UTF-8. */
    private static String encode(String text) {
        return ISO_8859_1.newEncoder().canEncode(text)
                ? text
                : new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    private static String hash(String bytes) {
        try {
            return new String(
                    MessageDigest.getInstance("MD5").digest(bytes.getBytes(ISO_8859_1)),
                    ISO_8859_1);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("DIGEST-MD5 needs MD5", e);
        }
    }

    private static String hex(String bytes) {
        return HexFormat.of().formatHex(bytes.getBytes(ISO_8859_1));
    }
}
