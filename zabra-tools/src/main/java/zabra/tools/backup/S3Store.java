package zabra.tools.backup;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.Credentials;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;
import zabra.network.tls.StoreOptions;
import zabra.network.tls.TlsContext;

/** Keeps objects in an S3 bucket. It connects only to the endpoint that the user names. */
final class S3Store implements ObjectStore {
    private static final Pattern ADDRESS = Pattern.compile("s3://([\\w.-]+)((?:/[\\w.-]+)*)/?");

    private final Client client;
    private final String bucket;
    private final String folder;

    S3Store(String address, Map<String, String> environment) throws IOException {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            throw new IOException(
                    address + ": expected s3://BUCKET/PREFIX, with letters, digits and . _ - only");
        }
        bucket = parts.group(1);
        folder = (parts.group(2) + "/").substring(1);
        String endpoint = required(environment, "AWS_ENDPOINT_URL");
        if (!endpoint.matches("https?://[^/]+/?")) {
            throw new IOException(
                    "AWS_ENDPOINT_URL must have the form https://HOST or https://HOST:PORT");
        }
        String key = required(environment, "AWS_ACCESS_KEY_ID");
        String secret = required(environment, "AWS_SECRET_ACCESS_KEY");
        String token = environment.getOrDefault("AWS_SESSION_TOKEN", "");
        client =
                Client.s3()
                        .region(environment.getOrDefault("AWS_REGION", "us-east-1"))
                        .credentials(
                                token.isEmpty()
                                        ? Credentials.of(key, secret)
                                        : Credentials.of(key, secret, token))
                        .baseUrlFactory(
                                (_, _) -> endpoint.endsWith("/") ? endpoint : endpoint + "/")
                        .httpClient(
                                new S3Transport(
                                        endpoint.startsWith("https")
                                                ? tls(environment)
                                                : Optional.empty(),
                                        Duration.ofMinutes(1)))
                        .connectTimeout(5, TimeUnit.SECONDS)
                        .readTimeout(30, TimeUnit.SECONDS)
                        .retryMaxAttempts(3)
                        .build();
    }

    private static Optional<SSLSocketFactory> tls(Map<String, String> environment)
            throws IOException {
        String file = environment.getOrDefault("AWS_CA_BUNDLE", "");
        return file.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        TlsContext.anonymous(
                                        Optional.of(
                                                StoreOptions.of("AWS_CA_BUNDLE", Path.of(file))))
                                .getSocketFactory());
    }

    private static String required(Map<String, String> environment, String name)
            throws IOException {
        String value = environment.getOrDefault(name, "").strip();
        if (value.isEmpty()) {
            throw new IOException("S3 needs the environment variable " + name);
        }
        return value;
    }

    @Override
    public void scanSizes(String prefix, Visitor<Entry> visitor) throws IOException {
        Optional<String> token = Optional.empty();
        do {
            Page page = page(prefix, token);
            for (Entry entry : page.entries()) {
                visitor.visit(entry);
            }
            token = page.next();
        } while (token.isPresent());
    }

    private record Page(List<Entry> entries, Optional<String> next) {}

    private Page page(String prefix, Optional<String> token) throws IOException {
        return call(
                "",
                () -> {
                    Request request =
                            client.path(bucket)
                                    .query("list-type", "2")
                                    .query("max-keys", "1000")
                                    .query("prefix", folder + prefix);
                    XmlElement page =
                            token.map(value -> request.query("continuation-token", value))
                                    .orElse(request)
                                    .responseAsXml();
                    return new Page(
                            page.childrenWithName("Contents").stream()
                                    .map(object ->
                                            new Entry(
                                                    object.content("Key")
                                                            .substring(folder.length()),
                                                    Long.parseLong(object.content("Size"))))
                                    .toList(),
                            page.content("IsTruncated").equals("true")
                                    ? Optional.of(page.content("NextContinuationToken"))
                                    : Optional.empty());
                });
    }

    @Override
    public void put(String key, ByteBuffer content) throws IOException {
        byte[] bytes = new byte[content.remaining()];
        content.get(bytes);
        call(
                key,
                () ->
                        object(key)
                                .method(HttpMethod.PUT)
                                .header("Content-Type", "application/octet-stream")
                                .requestBody(bytes)
                                .responseAsBytes());
    }

    @Override
    public boolean exists(String key) throws IOException {
        return list(key).contains(key);
    }

    @Override
    public byte[] get(String key) throws IOException {
        return call(key, () -> object(key).responseAsBytes());
    }

    @Override
    public void delete(String key) throws IOException {
        call(key, () -> object(key).method(HttpMethod.DELETE).responseAsBytes());
    }

    private Request object(String key) {
        return client.path((bucket + "/" + folder + key).split("/", -1));
    }

    /** The library reports all failures with unchecked exceptions. */
    private <T> T call(String key, Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (RuntimeException e) {
            Throwable cause = e;
            while (!(cause instanceof IOException) && cause.getCause() != null) {
                cause = cause.getCause();
            }
            String reason = cause.getMessage();
            throw new IOException(
                    describe(key)
                            + ": "
                            + String.valueOf(reason)
                                    .replaceFirst(
                                            "(?s)<.*<Code>(.*)</Code>.*<Message>(.*)</Message>.*",
                                            "$1: $2"),
                    e);
        }
    }

    @Override
    public String describe(String key) {
        return "s3://" + bucket + "/" + folder + key;
    }
}
