package zabra.network.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import zabra.network.tls.TlsContext;
import zabra.protocol.CertificateHosts;
import zabra.protocol.quorum.PeerAddress;

/** Sends GET requests to other servers and to Kubernetes. Blocks for seconds; thread-safe. */
public final class HttpClient {
    private static final Limits PEERS = new Limits(1_000, 2_000, 4_096);

    /** The timeouts of a request, and how much of the answer is read. */
    record Limits(int connectMillis, int readMillis, int answerBytes) {}

    private final Supplier<TlsContext> tls;
    private final List<String> schemes;

    private HttpClient(Supplier<TlsContext> tls, List<String> schemes) {
        this.tls = tls;
        this.schemes = schemes;
    }

    /** Asks by plain text. */
    public static HttpClient plain() {
        return new HttpClient(null, List.of("http"));
    }

    /**
     * Asks by TLS.
     *
     * @param plainToo whether plain text is tried where that fails: others may still have to change
     *     over
     */
    public static HttpClient secure(Supplier<TlsContext> tls, boolean plainToo) {
        return new HttpClient(tls, plainToo ? List.of("https", "http") : List.of("https"));
    }

    /** The page; empty where nobody answers. */
    public Optional<HttpAnswer> get(String host, int port, String path) {
        SSLContext context = tls == null ? null : tls.get().context();
        String authority = new PeerAddress(host, port).toString();
        for (String scheme : schemes) {
            try {
                // The constructor with a host refuses an underscore.
                URI page = new URI(scheme, authority, path, null, null);
                return Optional.of(get(page, context, Map.of(), PEERS));
            } catch (IOException | URISyntaxException e) {
                // Try the next scheme.
            }
        }
        return Optional.empty();
    }

    /** Sends one request, never through a proxy. {@code tls} may be null for plain HTTP. */
    static HttpAnswer get(URI page, SSLContext tls, Map<String, String> headers, Limits limits)
            throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls.getSocketFactory());
            acceptUnderscore(secure);
        }
        connection.setConnectTimeout(limits.connectMillis());
        connection.setReadTimeout(limits.readMillis());
        headers.forEach(connection::setRequestProperty);
        // Each request has its own socket factory, so the JDK could not reuse the connection.
        connection.setRequestProperty("Connection", "close");
        try {
            return read(connection, limits);
        } finally {
            connection.disconnect();
        }
    }

    /** Checks the server's name by {@link CertificateHosts} if the JDK cannot check that name. */
    public static void acceptUnderscore(HttpsURLConnection connection) {
        if (CertificateHosts.needsOwnCheck(connection.getURL().getHost())) {
            connection.setHostnameVerifier(CertificateHosts::matches);
        }
    }

    private static HttpAnswer read(HttpURLConnection connection, Limits limits) throws IOException {
        int status = connection.getResponseCode();
        boolean good = status < HttpURLConnection.HTTP_BAD_REQUEST;
        try (InputStream body = good ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] text = body == null ? new byte[0] : body.readNBytes(limits.answerBytes());
            String type = String.valueOf(connection.getContentType());
            return new HttpAnswer(status, type, new String(text, StandardCharsets.UTF_8));
        }
    }
}
