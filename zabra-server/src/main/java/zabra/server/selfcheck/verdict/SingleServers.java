package zabra.server.selfcheck.verdict;

import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import zabra.network.timer.PeriodicTask;

/**
 * Asks the other voters whether they still run as single servers, while this voter has no data.
 * When one server grows to three, the two new servers would otherwise begin an empty ensemble.
 */
public final class SingleServers implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final PeriodicTask task = new PeriodicTask("zabra-single-servers");

    /**
     * @param isEmpty the questions end when this returns false
     * @param answers gets the result of each round of questions
     */
    public SingleServers(
            BooleanSupplier isEmpty, Supplier<Set<Long>> question, Consumer<Set<Long>> answers) {
        Runnable round =
                () -> {
                    if (isEmpty.getAsBoolean()) {
                        answers.accept(question.get());
                    } else {
                        task.close();
                    }
                };
        task.runSoon(round);
        task.start(PAUSE, round);
    }

    @Override
    public void close() {
        task.close();
    }
}
