package zabra.client;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import zabra.protocol.ErrorCode;
import zabra.protocol.Stat;

/**
 * Runs the calls of {@code createOrSet} for one path one after the other, so that the last value
 * stays. Thread-safe.
 */
final class WriteOrder {
    private static final long WAITING_BYTES_MAX = 16 << 20;

    /** The heap of a waiting call without its data. */
    private static final int CALL_BYTES = 512;

    private final Map<String, CompletableFuture<Stat>> lastByPath = new HashMap<>();
    private long waitingBytes;

    CompletableFuture<Stat> run(
            String path, int dataBytes, Supplier<CompletableFuture<Stat>> write) {
        CompletableFuture<Void> registered = new CompletableFuture<>();
        CompletableFuture<Stat> result;
        long bytes;
        synchronized (this) {
            CompletableFuture<Stat> earlier = lastByPath.get(path);
            if (earlier != null && waitingBytes >= WAITING_BYTES_MAX) {
                return CompletableFuture.failedFuture(
                        new ClientException(
                                "createOrSet",
                                ErrorCode.THROTTLEDOP,
                                path,
                                "too many calls wait for earlier ones with the same path",
                                false));
            }
            bytes = earlier == null ? 0 : CALL_BYTES + (long) dataBytes;
            waitingBytes += bytes;
            CompletableFuture<Void> turn =
                    earlier == null
                            ? registered
                            : CompletableFuture.allOf(earlier, registered)
                                    .exceptionally(failure -> null);
            result = turn.thenCompose(ready -> write.get());
            lastByPath.put(path, result);
        }
        // The write takes the driver's lock, so it must not start under this one.
        registered.complete(null);
        return result.whenComplete((stat, failure) -> ended(path, result, bytes));
    }

    private synchronized void ended(String path, CompletableFuture<Stat> call, long bytes) {
        lastByPath.remove(path, call);
        waitingBytes -= bytes;
    }
}
