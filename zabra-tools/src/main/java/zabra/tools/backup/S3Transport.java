package zabra.tools.backup;

import com.github.davidmoten.aws.lw.client.HttpClient;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URL;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * Sends the requests of the S3 library. Its own transport waits forever for a store that stops
 * reading an upload, and knows no private authority.
 *
 * @param tls empty to trust Java's authorities
 * @param timeout for a whole request with its answer
 */
record S3Transport(Optional<SSLSocketFactory> tls, Duration timeout) implements HttpClient {
    @Override
    public ResponseInputStream request(
            URL url,
            String method,
            Map<String, String> headers,
            byte[] body,
            int connectMillis,
            int readMillis)
            throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            tls.ifPresent(secure::setSSLSocketFactory);
        }
        connection.setRequestMethod(method);
        headers.forEach(connection::setRequestProperty);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(connectMillis);
        connection.setReadTimeout(readMillis);
        FutureTask<ResponseInputStream> answer = new FutureTask<>(() -> exchange(connection, body));
        // Interrupting a virtual thread closes the socket that it waits for.
        Thread.ofVirtual().name("zabra-s3").start(answer);
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(reason(e.getCause()), e);
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + timeout.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            answer.cancel(true);
        }
    }

    private static String reason(Throwable failure) {
        if (failure.getCause() instanceof CertificateException) {
            return "the store's certificate is not accepted. For a private authority, name its PEM"
                    + " file in AWS_CA_BUNDLE ("
                    + failure.getMessage()
                    + ")";
        }
        return (failure instanceof UnknownHostException ? "unknown host " : "")
                + failure.getMessage();
    }

    private static ResponseInputStream exchange(HttpURLConnection connection, byte[] body)
            throws IOException {
        if (body != null) {
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(body.length);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body);
            }
        }
        int status = connection.getResponseCode();
        try (InputStream in =
                status < HttpURLConnection.HTTP_BAD_REQUEST
                        ? connection.getInputStream()
                        : connection.getErrorStream()) {
            InputStream content =
                    new ByteArrayInputStream(in == null ? new byte[0] : in.readAllBytes());
            return new ResponseInputStream(content, status, connection.getHeaderFields(), content);
        }
    }
}
