package zabra.tools.s3.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The bucket "b" with Object Lock, on loopback. It checks each signature by its own code. It also
 * acts as an HTTP proxy for itself, and gives fixed answers on other paths, as credential servers
 * do.
 */
final class FakeS3 implements AutoCloseable {
    private static final Pattern AUTHORIZATION =
            Pattern.compile(
                    "AWS4-HMAC-SHA256 Credential=(.+?)/(.+), SignedHeaders=(.+), Signature=(.+)");

    record Reply(int status, byte[] body) {
        Reply(int status, String body) {
            this(status, body.getBytes(UTF_8));
        }

        static Reply error(int status, String code, String message) {
            return new Reply(
                    status,
                    "<Error><Code>%s</Code><Message>%s</Message></Error>".formatted(code, message));
        }
    }

    record Key(String id, String secret, String token) {}

    record Seen(String target, Headers headers, String body) {}

    final List<Seen> seen = new CopyOnWriteArrayList<>();
    final Map<String, Reply> fixed = new ConcurrentHashMap<>();

    /** The storage class of each object that does not have the usual one. */
    final Map<String, String> classes = new ConcurrentHashMap<>();

    /** Answers that come before the true ones. */
    final Queue<Reply> next = new ConcurrentLinkedQueue<>();

    volatile Key key = new Key("id", "very-secret", "");
    volatile String region = "us-east-1";

    private final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    private final HttpServer server;

    FakeS3() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            Headers headers = exchange.getRequestHeaders();
            seen.add(
                    new Seen(
                            exchange.getRequestURI().toString(), headers, new String(body, UTF_8)));
            Reply reply = fixed.get(exchange.getRequestURI().getPath());
            reply = reply == null ? next.poll() : reply;
            reply = reply == null ? answer(exchange, body) : reply;
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(
                    reply.status, reply.body.length == 0 ? -1 : reply.body.length);
            exchange.getResponseBody().write(reply.body);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private Reply answer(HttpExchange exchange, byte[] body) throws GeneralSecurityException {
        Headers headers = exchange.getRequestHeaders();
        if (!isSigned(exchange, body)) {
            return Reply.error(403, "SignatureDoesNotMatch", "Check your key.");
        }
        String path = exchange.getRequestURI().getPath();
        String name =
                path.replaceFirst(
                        headers.getFirst("Host").startsWith("bucket.")
                                ? "/"
                                : "(/gate)?/b(ucket)?/?",
                        "");
        if (exchange.getRequestMethod().equals("PUT")) {
            String md5 = Base64.getEncoder().encodeToString(digest("MD5", body));
            if (!md5.equals(headers.getFirst("Content-MD5"))) {
                return Reply.error(400, "InvalidRequest", "Object Lock needs Content-MD5");
            }
            objects.put(name, body);
            return new Reply(200, "");
        }
        if (name.isEmpty()) {
            return list(form(exchange.getRequestURI().getRawQuery()));
        }
        boolean reads = exchange.getRequestMethod().equals("GET");
        byte[] object = reads ? objects.get(name) : objects.remove(name);
        return object == null
                ? Reply.error(404, "NoSuchKey", "No such object")
                : reads ? new Reply(200, object) : new Reply(204, "");
    }

    static Map<String, String> form(String text) {
        Map<String, String> values = new HashMap<>();
        for (String pair : text.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            values.put(parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], UTF_8));
        }
        return values;
    }

    /** A page has one object, and its token needs encoding. */
    private Reply list(Map<String, String> query) {
        String after = query.getOrDefault("continuation-token", "+/= *~").substring(6);
        String page =
                objects.tailMap(after, false).entrySet().stream()
                        .filter(object ->
                                object.getKey().startsWith(query.getOrDefault("prefix", "")))
                        .findFirst()
                        .map(object ->
                                """
                                <IsTruncated>true</IsTruncated>
                                <NextContinuationToken>+/= *~%1$s</NextContinuationToken>
                                <Contents><Key>%1$s</Key><Size>%2$d</Size>
                                <StorageClass>%3$s</StorageClass></Contents>
                                """
                                        .formatted(
                                                object.getKey(),
                                                object.getValue().length,
                                                classes.getOrDefault(object.getKey(), "STANDARD")))
                        .orElse("<IsTruncated>false</IsTruncated>");
        return new Reply(200, "<ListBucketResult>" + page + "</ListBucketResult>");
    }

    private boolean isSigned(HttpExchange exchange, byte[] body) throws GeneralSecurityException {
        Headers headers = exchange.getRequestHeaders();
        Matcher parts = AUTHORIZATION.matcher(String.valueOf(headers.getFirst("Authorization")));
        if (!parts.matches()) {
            return false;
        }
        String query = exchange.getRequestURI().getRawQuery();
        String canonical =
                String.join(
                        "\n",
                        exchange.getRequestMethod(),
                        exchange.getRequestURI().getRawPath(),
                        query == null
                                ? ""
                                : Arrays.stream(query.split("&", -1))
                                        .map(pair -> pair.contains("=") ? pair : pair + "=")
                                        .sorted()
                                        .collect(Collectors.joining("&")),
                        Arrays.stream(parts.group(3).split(";", -1))
                                .map(name -> name + ":" + headers.getFirst(name) + "\n")
                                .collect(Collectors.joining()),
                        parts.group(3),
                        sha256(body));
        String time = headers.getFirst("X-Amz-Date");
        List<String> scope = List.of(time.substring(0, 8), region, "s3", "aws4_request");
        byte[] mac = ("AWS4" + key.secret()).getBytes(UTF_8);
        for (String part : scope) {
            mac = hmac(mac, part);
        }
        String hash = sha256(canonical.getBytes(UTF_8));
        mac = hmac(mac, String.join("\n", "AWS4-HMAC-SHA256", time, String.join("/", scope), hash));
        return parts.group(1).equals(key.id())
                && parts.group(4).equals(HexFormat.of().formatHex(mac))
                && sha256(body).equals(headers.getFirst("X-Amz-Content-Sha256"))
                && headers.getOrDefault("X-Amz-Security-Token", List.of("")).contains(key.token());
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(UTF_8));
    }

    private static String sha256(byte[] bytes) throws GeneralSecurityException {
        return HexFormat.of().formatHex(digest("SHA-256", bytes));
    }

    private static byte[] digest(String kind, byte[] bytes) throws GeneralSecurityException {
        return MessageDigest.getInstance(kind).digest(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
