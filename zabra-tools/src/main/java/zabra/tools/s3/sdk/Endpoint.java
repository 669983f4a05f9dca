package zabra.tools.s3.sdk;

import java.io.IOException;
import java.net.URI;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.regions.Region;
import zabra.tools.settings.WrongSettingException;

/**
 * A place on an HTTP server.
 *
 * @param host in lower case; an IPv6 address has brackets
 * @param path empty, or with a slash before each part
 */
record Endpoint(String scheme, String host, int port, String path) {
    private static final Pattern FORM =
            Pattern.compile(
                    "(?i)(https?)://([\\w.-]+|\\[[0-9a-f:.]+])(?::(\\d{1,5}))?((?:/[\\w.~-]+)*)/?");

    /** The SDK refuses a host with an underscore, as Docker Compose makes them. */
    private static final String UNDERSCORE = "0underscore0";

    static Endpoint parse(String name, String text) throws IOException {
        Matcher parts = FORM.matcher(text);
        if (parts.matches()) {
            String scheme = parts.group(1).toLowerCase(Locale.ROOT);
            int port =
                    parts.group(3) == null ? defaultPort(scheme) : Integer.parseInt(parts.group(3));
            if (port > 0 && port <= 65_535) {
                return new Endpoint(
                        scheme, parts.group(2).toLowerCase(Locale.ROOT), port, parts.group(4));
            }
        }
        throw new WrongSettingException(name + " must have the form https://HOST[:PORT][/PATH]");
    }

    /** Takes back what {@link #forSdk} has changed. */
    static String real(String address) {
        return address.replace(UNDERSCORE, "_");
    }

    private static int defaultPort(String scheme) {
        return scheme.equals("https") ? 443 : 80;
    }

    URI forSdk() {
        return URI.create(
                new Endpoint(scheme, host.replace("_", UNDERSCORE), port, path).toString());
    }

    Endpoint server() {
        return new Endpoint(scheme, host, port, "");
    }

    boolean isSecure() {
        return scheme.equals("https");
    }

    boolean isAws() {
        return Region.regions().stream()
                .anyMatch(region -> host.endsWith("." + PartitionMetadata.of(region).dnsSuffix()));
    }

    boolean isAddress() {
        return host.matches("[\\d.]+|\\[.*");
    }

    /** Leaves out a default port, as the signature does. */
    @Override
    public String toString() {
        return scheme + "://" + host + (port == defaultPort(scheme) ? "" : ":" + port) + path;
    }
}
