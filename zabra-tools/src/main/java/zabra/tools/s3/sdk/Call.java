package zabra.tools.s3.sdk;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Function;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RefreshRetryTokenRequest;
import software.amazon.awssdk.retries.api.RetryStrategy;
import zabra.tools.s3.Retries;

/** One call of the SDK. It tells the SDK's retries when to stop, and reports their pauses. */
final class Call {
    private static final ScopedValue<Call> CURRENT = ScopedValue.newInstance();
    private static final int ATTEMPTS_MIN = 3;
    private static final BackoffStrategy PAUSES =
            BackoffStrategy.exponentialDelayWithoutJitter(
                    Duration.ofMillis(125), Duration.ofSeconds(8));

    /** Each client would start threads of its own, and a backup that waits makes many clients. */
    private static final ScheduledExecutorService TIMER = timer();

    private final String name;
    private final Retries retries;
    private final Function<Throwable, String> words;
    private final Instant end;
    private int attempts;
    private Throwable failure;
    private boolean reported;

    Call(String name, Retries retries, Duration limit, Function<Throwable, String> words) {
        this.name = name;
        this.retries = retries;
        this.words = words;
        end = retries.clock().instant().plus(limit);
    }

    /**
     * Gives a client the retries. It also sets what the SDK would otherwise look up, because the
     * SDK refuses empty variables, and its mode "auto" asks the machine's metadata service.
     */
    static <B extends AwsClientBuilder<B, ?>> B configure(B client, Duration attemptTimeout) {
        BackoffStrategy pauses = attempt -> CURRENT.get().pause(PAUSES.computeDelay(attempt));
        RetryStrategy strategy =
                AwsRetryStrategy.configure(DefaultRetryStrategy.standardStrategyBuilder())
                        .useClientDefaults(false)
                        .maxAttempts(Integer.MAX_VALUE)
                        .circuitBreakerEnabled(false)
                        .backoffStrategy(pauses)
                        .throttlingBackoffStrategy(pauses)
                        .retryOnException(Failures::isOutage)
                        .doNotRetryWhen(request -> CURRENT.get().givesUp(request))
                        .build();
        return client.region(Region.US_EAST_1)
                .defaultsMode(DefaultsMode.LEGACY)
                .fipsEnabled(false)
                .dualstackEnabled(false)
                .overrideConfiguration(settings ->
                        settings.defaultProfileFile(ProfileFile.aggregator().build())
                                .defaultProfileName("default")
                                .retryStrategy(strategy)
                                .scheduledExecutorService(TIMER)
                                .apiCallAttemptTimeout(attemptTimeout));
    }

    private static ScheduledExecutorService timer() {
        var timer =
                new ScheduledThreadPoolExecutor(
                        1, Thread.ofPlatform().name("zabra-s3-timer").daemon().factory());
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    private boolean givesUp(RefreshRetryTokenRequest request) {
        failure = request.failure();
        return Failures.isLasting(failure)
                || (++attempts >= ATTEMPTS_MIN && !retries.clock().instant().isBefore(end));
    }

    private Duration pause(Duration planned) {
        if (planned.toSeconds() > 0) {
            reported = true;
            retries.notes()
                    .accept(
                            "%s: %s. Trying again in %d s"
                                    .formatted(name, words.apply(failure), planned.toSeconds()));
        }
        return retries.pause().apply(planned);
    }

    /**
     * Runs the work in a virtual thread, because only there an interrupt closes the socket.
     *
     * @throws ExecutionException with the failure of the SDK
     */
    <T> T run(Callable<T> work) throws IOException, ExecutionException {
        FutureTask<T> task =
                new FutureTask<>(() -> ScopedValue.where(CURRENT, this).call(work::call));
        Thread thread = Thread.ofVirtual().name("zabra-s3").unstarted(task);
        thread.setContextClassLoader(Call.class.getClassLoader());
        thread.start();
        try {
            T result = task.get();
            if (reported) {
                retries.notes().accept("The store answers again");
            }
            return result;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e;
        } finally {
            task.cancel(true);
        }
    }
}
