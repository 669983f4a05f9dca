package zabra.tools.s3.sdk;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;

/**
 * Ends an upload when the server takes no more bytes. A socket has a timeout only for reading, and
 * the SDK's timeout would also end a slow upload that makes progress. Thread-safe.
 *
 * @param clients gives a client with that timeout for reading. Such a client holds no resources
 */
record UploadTimeout(Function<Duration, SdkHttpClient> clients, Duration timeout)
        implements SdkHttpClient {
    /** Sockets buffer megabytes, and nobody sees these leave. So each MiB adds one timeout. */
    private static final int BUFFERED_MIB_MAX = 8;

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        if (request.contentStreamProvider().isEmpty()) {
            return clients.apply(timeout).prepareRequest(request);
        }
        long bytes =
                request.httpRequest()
                        .firstMatchingHeader("Content-Length")
                        .map(Long::parseLong)
                        .orElse(0L);
        Duration silence = timeout.multipliedBy(1 + Math.min(BUFFERED_MIB_MAX, bytes >> 20));
        Semaphore progress = new Semaphore(0);
        HttpExecuteRequest watched =
                HttpExecuteRequest.builder()
                        .request(request.httpRequest())
                        .contentStreamProvider(() ->
                                new Body(
                                        request.contentStreamProvider().get().newStream(),
                                        progress))
                        .build();
        return new Upload(clients.apply(silence).prepareRequest(watched), progress, silence);
    }

    @Override
    public String clientName() {
        return clients.apply(timeout).clientName();
    }

    @Override
    public void close() {}

    /** The client reads the next bytes when the socket has taken the last ones. */
    private static final class Body extends FilterInputStream {
        private final Semaphore progress;

        Body(InputStream content, Semaphore progress) {
            super(content);
            this.progress = progress;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            progress.release();
            return super.read(target, offset, length);
        }
    }

    private record Upload(ExecutableHttpRequest request, Semaphore progress, Duration silence)
            implements ExecutableHttpRequest {
        @Override
        public HttpExecuteResponse call() throws IOException {
            FutureTask<HttpExecuteResponse> task = new FutureTask<>(request);
            // An interrupt closes the socket of a virtual thread.
            Thread.ofVirtual()
                    .name("zabra-s3-upload")
                    .start(() -> {
                        task.run();
                        progress.release();
                    });
            try {
                while (!task.isDone()) {
                    if (!progress.tryAcquire(silence.toMillis(), TimeUnit.MILLISECONDS)) {
                        throw new SocketTimeoutException("no answer in time");
                    }
                }
                return task.get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            } catch (ExecutionException e) {
                switch (e.getCause()) {
                    case IOException failure -> throw failure;
                    case RuntimeException failure -> throw failure;
                    case Error failure -> throw failure;
                    default -> throw new IOException(e);
                }
            } finally {
                task.cancel(true);
            }
        }

        @Override
        public void abort() {
            request.abort();
        }
    }
}
