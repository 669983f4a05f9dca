package zabra.bench.canary;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import zabra.client.SessionListener;
import zabra.client.ZabraClient;

/** Has only clocks, and a test moves them. */
final class StillHost implements Host {
    long nowMillis;
    long wallOffsetMillis;

    @Override
    public long nowMicros() {
        return 1_000 * nowMillis;
    }

    @Override
    public long wallMillis() {
        return nowMillis + wallOffsetMillis;
    }

    @Override
    public void schedule(long delayMicros, Runnable task) {
        throw new AssertionError("measuring needs only the clocks");
    }

    @Override
    public ZabraClient connect(String servers, SessionListener listener) {
        throw new AssertionError("measuring needs only the clocks");
    }

    @Override
    public void askProducts(List<String> servers, Consumer<List<String>> answers) {
        throw new AssertionError("measuring needs only the clocks");
    }

    @Override
    public Optional<Set<Long>> voters(String config) {
        throw new AssertionError("measuring needs only the clocks");
    }

    @Override
    public void remember(Write write) {
        throw new AssertionError("measuring needs only the clocks");
    }

    @Override
    public void save() {
        throw new AssertionError("measuring needs only the clocks");
    }
}
