package zabra.threads;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionResult;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.kotlinx.lincheck.util.ExceptionResult;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Options;
import org.jetbrains.lincheck.datastructures.StressOptions;
import org.jetbrains.lincheck.datastructures.verifier.Verifier;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;

/**
 * Runs a {@link Race} under Lincheck, one at a time. Its model checker lets one thread run at a
 * time, and tries the interleavings with the fewest switches first. The same code always gets the
 * same interleavings. A failure prints the steps of each thread.
 *
 * <p>Threads are switched only in the race and in the classes that it names. Other code is one
 * step, and runs at full speed.
 */
final class Interleavings {
    /** Lincheck takes a longer run for a deadlock. Its default is too short for a busy machine. */
    private static final long RUN_MILLIS_MAX = TimeUnit.MINUTES.toMillis(5);

    // Lincheck makes the two classes below by reflection, so they get their input from here.
    private static Supplier<Race> races;
    private static Race current;
    private static List<Runnable> threads;
    private static String failure;

    private Interleavings() {}

    /** Tries this many interleavings, or all if there are fewer. */
    static void explore(int runs, Supplier<Race> supplier) {
        ModelCheckingOptions options = new ModelCheckingOptions();
        for (Race.Step step : supplier.get().steps()) {
            options.addGuarantee(
                    forClasses(step.type().getName())
                            .methods(step.methods()::contains)
                            .treatAsAtomic());
        }
        run(options, runs, supplier);
    }

    /** Lets the threads run freely, so that the processor and the compiler may reorder. */
    static void stress(int runs, Supplier<Race> supplier) {
        run(new StressOptions(), runs, supplier);
    }

    private static void run(Options<?, ?> options, int runs, Supplier<Race> supplier) {
        races = supplier;
        current = null;
        failure = null;
        try {
            options.iterations(0)
                    .addCustomScenario(scenario(supplier.get().threads().size()))
                    .invocationsPerIteration(runs)
                    .invocationTimeout$lincheck(RUN_MILLIS_MAX)
                    .minimizeFailedScenario(false)
                    .verifier(Check.class)
                    .check(Run.class);
        } catch (LincheckAssertionError steps) {
            throw failure == null ? steps : new AssertionError(failure, steps);
        }
    }

    private static ExecutionScenario scenario(int threadCount) {
        List<List<Actor>> parallel = new ArrayList<>();
        try {
            for (int i = 0; i < threadCount; i++) {
                parallel.add(
                        List.of(new Actor(Run.class.getMethod("thread", int.class), List.of(i))));
            }
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
        return new ExecutionScenario(List.of(), parallel, List.of(), null);
    }

    private static List<Runnable> nextRace() {
        boolean first = current == null;
        current = races.get();
        threads = current.threads();
        if (first) {
            instrument(current.getClass());
            current.classes().forEach(Interleavings::instrument);
        }
        return threads;
    }

    private static void instrument(Class<?> type) {
        LincheckInstrumentation.INSTANCE.ensureClassHierarchyIsTransformed(type);
        for (Class<?> nested : type.getDeclaredClasses()) {
            instrument(nested);
        }
    }

    /** One interleaving. */
    public static final class Run {
        /** Lincheck instruments all that it can reach from here, but follows no weak reference. */
        private final WeakReference<List<Runnable>> hidden = new WeakReference<>(nextRace());

        public void thread(int index) {
            hidden.get().get(index).run();
        }
    }

    /** Decides whether a run was correct. */
    public static final class Check implements Verifier {
        @SuppressWarnings("UnusedVariable") // Lincheck calls this constructor.
        public Check(Class<?> specification) {}

        @Override
        public boolean verifyResults(ExecutionScenario scenario, ExecutionResult results) {
            if (results.getParallelResultsWithClock().stream()
                    .anyMatch(thread -> thread.getFirst().getResult() instanceof ExceptionResult)) {
                return false;
            }
            try {
                current.check();
                return true;
            } catch (AssertionError e) {
                failure = e.getMessage();
                return false;
            }
        }
    }
}
