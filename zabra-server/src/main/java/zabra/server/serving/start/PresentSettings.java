package zabra.server.serving.start;

import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import zabra.server.config.ServerConfig;

/**
 * The one owner of the configuration and the logins with which a server runs now. A reload and JMX
 * change them. Thread-safe.
 */
public final class PresentSettings implements Supplier<ServerConfig> {
    private volatile StartInputs inputs;
    private Consumer<StartInputs> parts = _ -> {};

    public PresentSettings(StartInputs start) {
        inputs = start;
    }

    /** Sets who passes each change on to the running parts. That code must not block. */
    public synchronized void applyWith(Consumer<StartInputs> running) {
        parts = running;
    }

    @Override
    public ServerConfig get() {
        return inputs.config();
    }

    public StartInputs inputs() {
        return inputs;
    }

    public synchronized void change(UnaryOperator<ServerConfig> change) {
        replace(new StartInputs(change.apply(get()), inputs.logins(), inputs.futureMembers()));
    }

    public synchronized void replace(StartInputs next) {
        parts.accept(next);
        inputs = next;
    }
}
