package zabra.network.sasl;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the value of {@code java.security.auth.login.config} as the JDK does. */
public final class JaasPath {
    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}]+)}");
    private static final Pattern URL = Pattern.compile("(?i)file:(?://(?:localhost)?(?=/))?(.*)");

    private JaasPath() {}

    /**
     * Takes a path or a {@code file:} URL. It may begin with {@code =}, and name system properties.
     */
    public static Path parse(String text) {
        String name =
                PROPERTY.matcher(text.replaceFirst("^=", ""))
                        .replaceAll(found ->
                                Matcher.quoteReplacement(
                                        System.getProperty(found.group(1), found.group())));
        Matcher url = URL.matcher(name);
        if (!url.matches()) {
            return Path.of(name);
        }
        String escaped = url.group(1).replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
        return Path.of(URLDecoder.decode(escaped, StandardCharsets.UTF_8));
    }
}
