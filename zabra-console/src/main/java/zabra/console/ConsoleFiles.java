package zabra.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the console's files from the jar. Thread-safe. */
public final class ConsoleFiles {
    /** The directories that have files. */
    public static final List<String> DIRECTORIES =
            List.of("/", "/lib/", "/ui/", "/overview/", "/load/", "/tree/", "/access/");

    private static final Map<String, String> TYPES =
            Map.of(
                    "html",
                    "text/html",
                    "js",
                    "text/javascript",
                    "css",
                    "text/css",
                    "svg",
                    "image/svg+xml");
    private static final Pattern NAME = Pattern.compile("(?:/[a-z-]+){1,2}\\.(html|js|css|svg)");
    private static final Pattern INLINE_SCRIPT =
            Pattern.compile("(?s)<script(?: type=\"importmap\")?>(.*?)</script>");

    /** A file with its media type. */
    public record WebFile(String type, String text) {}

    private ConsoleFiles() {}

    /** The file for the path of a URL. */
    public static Optional<WebFile> find(String path) {
        Matcher name = NAME.matcher(path.equals("/") ? "/index.html" : path);
        if (!name.matches()) {
            return Optional.empty();
        }
        try (InputStream in = ConsoleFiles.class.getResourceAsStream("web" + name.group())) {
            return in == null
                    ? Optional.empty()
                    : Optional.of(
                            new WebFile(
                                    TYPES.get(name.group(1)),
                                    new String(in.readAllBytes(), StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets the page load only its own files. It forbids frames, and turning text into markup. */
    public static String contentSecurityPolicy() {
        String hashes =
                INLINE_SCRIPT
                        .matcher(find("/").orElseThrow().text())
                        .results()
                        .map(script -> "'sha256-" + sha256(script.group(1)) + "'")
                        .collect(Collectors.joining(" "));
        return String.join(
                "; ",
                "default-src 'none'",
                "script-src 'self' " + hashes,
                "style-src 'self'",
                "img-src 'self'",
                "connect-src 'self'",
                "base-uri 'none'",
                "form-action 'none'",
                "frame-ancestors 'none'",
                "require-trusted-types-for 'script'",
                "trusted-types 'none'");
    }

    private static String sha256(String text) {
        try {
            return Base64.getEncoder()
                    .encodeToString(
                            MessageDigest.getInstance("SHA-256")
                                    .digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
