package zabra.tools.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An HTTP request.
 *
 * @param path encoded, with its first slash
 * @param query not encoded
 */
public record Request(
        String method,
        Endpoint endpoint,
        String path,
        Map<String, String> query,
        Map<String, String> headers,
        byte[] body) {
    static String encodePath(String path) {
        return Arrays.stream(path.split("/", -1))
                .map(Request::encode)
                .collect(Collectors.joining("/"));
    }

    static String encodeForm(Map<String, String> values) {
        return values.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + encode(entry.getValue()))
                .sorted()
                .collect(Collectors.joining("&"));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    Request withHeaders(Map<String, String> others) {
        return new Request(method, endpoint, path, query, others, body);
    }

    String url() {
        return endpoint + path + (query.isEmpty() ? "" : "?" + encodeForm(query));
    }

    /** Leaves out the headers, which can hold a token. */
    @Override
    public String toString() {
        return method + " " + url();
    }
}
