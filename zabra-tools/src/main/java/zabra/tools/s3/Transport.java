package zabra.tools.s3;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import zabra.network.tls.StoreOptions;
import zabra.network.tls.TlsContext;

/**
 * Sends requests to one server. It gives up on a server that stops reading an upload.
 *
 * @param tls empty to trust Java's authorities
 * @param timeout for a whole request with its answer
 */
record Transport(Optional<SSLSocketFactory> tls, Optional<Proxies.Choice> proxy, Duration timeout) {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int READ_MILLIS = 30_000;

    static Transport to(Endpoint server, Variables variables) throws IOException {
        return direct(server, variables).through(Proxies.choose(server, variables));
    }

    /** It ignores the proxy variables. */
    static Transport direct(Endpoint server, Variables variables) throws IOException {
        Optional<String> bundle = variables.get("AWS_CA_BUNDLE").filter(_ -> server.isSecure());
        Optional<SSLSocketFactory> tls = Optional.empty();
        if (bundle.isPresent()) {
            StoreOptions authorities = StoreOptions.of("AWS_CA_BUNDLE", Path.of(bundle.get()));
            tls = Optional.of(TlsContext.anonymous(Optional.of(authorities)).getSocketFactory());
        }
        return new Transport(tls, Optional.empty(), Duration.ofMinutes(1));
    }

    Transport through(Optional<Proxies.Choice> choice) {
        return new Transport(tls, choice, timeout);
    }

    Answer send(Request request) throws IOException {
        URL url = URI.create(request.url()).toURL();
        HttpURLConnection connection =
                proxy.isPresent()
                        ? proxy.get().open(url)
                        : (HttpURLConnection) url.openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            tls.ifPresent(secure::setSSLSocketFactory);
        }
        connection.setRequestMethod(request.method());
        request.headers().forEach(connection::setRequestProperty);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(READ_MILLIS);
        FutureTask<Answer> answer = new FutureTask<>(() -> exchange(connection, request));
        // Interrupting a virtual thread closes the socket that it waits for.
        Thread.ofVirtual().name("zabra-s3").start(answer);
        String where =
                request.endpoint()
                        + proxy.map(choice -> " through the proxy " + choice.proxy()).orElse("");
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw failure(where, e.getCause());
        } catch (TimeoutException e) {
            throw new Outage(where + ": no answer within " + timeout.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            answer.cancel(true);
        }
    }

    private static IOException failure(String where, Throwable failure) {
        if (failure.getCause() instanceof CertificateException) {
            return new IOException(
                    "the certificate of "
                            + where
                            + " is not accepted. For a private authority, name its PEM file in"
                            + " AWS_CA_BUNDLE",
                    failure);
        }
        String reason =
                Objects.requireNonNullElse(failure.getMessage(), "the connection has ended");
        if (failure instanceof UnknownHostException) {
            return new Outage(where + ": unknown host " + reason);
        }
        boolean refusedByProxy = reason.matches("(?s)Unable to tunnel.*HTTP/\\S+ 4.*");
        return refusedByProxy
                ? new IOException(where + ": " + reason)
                : new Outage(where + ": " + reason);
    }

    private static Answer exchange(HttpURLConnection connection, Request request)
            throws IOException {
        if (request.method().equals("PUT") || request.method().equals("POST")) {
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(request.body().length);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(request.body());
            }
        }
        int status;
        try {
            status = connection.getResponseCode();
        } catch (HttpRetryException e) {
            return new Answer(e.responseCode(), "", new byte[0]);
        }
        String region = connection.getHeaderField("x-amz-bucket-region");
        try (InputStream in =
                status < HttpURLConnection.HTTP_BAD_REQUEST
                        ? connection.getInputStream()
                        : connection.getErrorStream()) {
            return new Answer(
                    status,
                    Objects.requireNonNullElse(region, ""),
                    in == null ? new byte[0] : in.readAllBytes());
        }
    }
}
