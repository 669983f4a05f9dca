package zabra.client.recipes;

import java.util.Optional;
import java.util.function.Consumer;
import zabra.client.ClientException;
import zabra.client.Reply;
import zabra.client.Watcher;
import zabra.protocol.ErrorCode;

/** Follows who leads an election. {@link LeaderElection#watchLeader} starts it. */
public final class LeaderWatch implements AutoCloseable {
    private final Reader reader;

    LeaderWatch(Location location, Consumer<Optional<String>> listener) {
        reader = new Reader(location, listener);
        reader.start();
    }

    /**
     * Completes when the watch is closed. Fails if it stops for another reason, such as a missing
     * permission.
     */
    public Reply<Void> stopped() {
        return reader.stopped;
    }

    /** Stops following. The listener still gets the earlier changes. */
    @Override
    public void close() {
        reader.driver.execute(reader::close);
    }

    private static final class Reader extends Recipe {
        final Reply<Void> stopped = new Reply<>();
        private final Consumer<Optional<String>> listener;
        private final Watcher watcher = event -> wake();
        private Optional<String> leader = Optional.empty();
        private boolean reported;

        Reader(Location location, Consumer<Optional<String>> listener) {
            super(location, "watchLeader");
            this.listener = listener;
        }

        @Override
        boolean outlivesSession() {
            return true;
        }

        @Override
        void step() {
            ask(
                    client.children(path, watcher),
                    children -> LeaderElection.readLeader(this, children.names(), this::report),
                    this::awaitCreation);
        }

        private void awaitCreation() {
            handle(
                    client.exists(path, watcher),
                    stat -> stat.ifPresentOrElse(created -> wake(), () -> report(Optional.empty())),
                    this::retryOrFail);
        }

        private void report(Optional<String> found) {
            if (!reported || !found.equals(leader)) {
                reported = true;
                leader = found;
                session.deliverEvent(() -> listener.accept(found));
            }
        }

        void close() {
            complete(stopped, null);
            onFailure(failure(ErrorCode.APIERROR, "the watch is closed"));
        }

        @Override
        void onFailure(ClientException failure) {
            finish();
            client.removeWatcher(path, watcher);
            fail(stopped, failure);
        }
    }
}
