package zabra.tools.s3;

import java.io.IOException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An HTTP server.
 *
 * @param host in lower case; an IPv6 address has brackets
 */
public record Endpoint(String scheme, String host, int port) {
    private static final Pattern FORM =
            Pattern.compile("(https?)://([\\w.-]+|\\[[0-9a-f:.]+])(?::(\\d{1,5}))?/?");

    static Endpoint parse(String name, String text) throws IOException {
        Matcher parts = FORM.matcher(text.toLowerCase(Locale.ROOT));
        if (parts.matches()) {
            String scheme = parts.group(1);
            int port =
                    parts.group(3) == null ? defaultPort(scheme) : Integer.parseInt(parts.group(3));
            if (port > 0 && port <= 65_535) {
                return new Endpoint(scheme, parts.group(2), port);
            }
        }
        throw new IOException(name + " must have the form https://HOST or https://HOST:PORT");
    }

    /** A service of AWS itself. */
    static Endpoint ofAws(String service, String region) {
        String domain = region.startsWith("cn-") ? "amazonaws.com.cn" : "amazonaws.com";
        return new Endpoint("https", service + "." + region + "." + domain, 443);
    }

    private static int defaultPort(String scheme) {
        return scheme.equals("https") ? 443 : 80;
    }

    boolean isSecure() {
        return scheme.equals("https");
    }

    boolean isAws() {
        return host.endsWith(".amazonaws.com") || host.endsWith(".amazonaws.com.cn");
    }

    boolean isAddress() {
        return host.matches("[\\d.]+|\\[.*");
    }

    /** Leaves out a default port, as the signature does. */
    @Override
    public String toString() {
        return scheme + "://" + host + (port == defaultPort(scheme) ? "" : ":" + port);
    }
}
