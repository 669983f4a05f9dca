package zabra.tools.s3.sdk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import zabra.network.http.HttpClient;
import zabra.network.tls.StoreOptions;
import zabra.network.tls.TlsContext;

/**
 * Opens the SDK's connections to one server. The SDK itself knows neither {@code AWS_CA_BUNDLE} nor
 * ranges of addresses in {@code NO_PROXY}.
 *
 * @param tls empty to trust Java's authorities
 * @param direct without a proxy, whether Java's properties may not name one either
 * @param timeout how long the server may be silent, and how long a request for keys may take
 */
record Transport(
        Endpoint endpoint,
        Optional<SSLSocketFactory> tls,
        Optional<Proxies.Choice> proxy,
        boolean direct,
        Duration timeout) {
    private static final int CONNECT_MILLIS = 5_000;

    static Transport to(Endpoint server, Variables variables) throws IOException {
        Optional<String> bundle = variables.get("AWS_CA_BUNDLE").filter(_ -> server.isSecure());
        Optional<SSLSocketFactory> tls = Optional.empty();
        if (bundle.isPresent()) {
            StoreOptions authorities = StoreOptions.of("AWS_CA_BUNDLE", Path.of(bundle.get()));
            tls = Optional.of(TlsContext.anonymous(Optional.of(authorities)).getSocketFactory());
        }
        return new Transport(
                server,
                tls,
                Proxies.choose(server, variables),
                Proxies.isDirect(server, variables),
                Duration.ofSeconds(30));
    }

    SdkHttpClient client() {
        return new UploadTimeout(
                silence -> UrlConnectionHttpClient.create(uri -> open(uri, silence)), timeout);
    }

    private HttpURLConnection open(URI uri, Duration silence) {
        try {
            URL url = URI.create(Endpoint.real(uri.toString())).toURL();
            HttpURLConnection connection =
                    proxy.isPresent()
                            ? proxy.get().open(url)
                            : (HttpURLConnection)
                                    (direct
                                            ? url.openConnection(Proxy.NO_PROXY)
                                            : url.openConnection());
            if (connection instanceof HttpsURLConnection secure) {
                tls.ifPresent(secure::setSSLSocketFactory);
                HttpClient.acceptUnderscore(secure);
            }
            connection.setConnectTimeout(CONNECT_MILLIS);
            connection.setReadTimeout((int) silence.toMillis());
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return endpoint.server()
                + proxy.map(choice -> " through the proxy " + choice.proxy()).orElse("");
    }
}
