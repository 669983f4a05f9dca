package zabra.simulator.procedure;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.simulator.check.Violation;
import zabra.simulator.machine.Tampering;
import zabra.simulator.procedure.Verdict.Count;
import zabra.simulator.procedure.Verdict.Fault;

/** Compares the two rules in the simulator. The same procedure always gets the same verdict. */
public final class SimulatedComparison {
    /** Zabra's longest timer in a wait has 20 s. */
    private static final Comparison.Patience PATIENCE = new Comparison.Patience(5_000, 25_000);

    private final Tampering tampering;

    /**
     * @param tampering of the servers with Zabra's rule
     */
    public SimulatedComparison(Tampering tampering) {
        this.tampering = tampering;
    }

    /**
     * @param sink gets the steps and the events of both runs; null for nobody
     */
    public Verdict play(Procedure procedure, @Nullable Consumer<String> sink) {
        Comparison comparison =
                new Comparison(
                        new SimulatedDeployment(procedure, tampering, prefixed("zabra", sink)),
                        SimulatedDeployment.withZooKeepersRule(
                                procedure, prefixed("zookeeper", sink)),
                        PATIENCE);
        try {
            return comparison.play(
                    procedure,
                    step -> {
                        if (sink != null) {
                            sink.accept("step: " + step);
                        }
                    });
        } catch (Violation violation) {
            String what = violation + " " + violation.getCause();
            return Verdict.of(Optional.of(new Fault(Count.CRASH, what)), Map.of());
        }
    }

    private static @Nullable Consumer<String> prefixed(
            String rule, @Nullable Consumer<String> sink) {
        return sink == null ? null : line -> sink.accept(rule + " " + line);
    }

    /**
     * The fault of the procedure, if any, and the steps. A procedure with a fault is shrunk first.
     *
     * @param sink gets the trace of the printed steps; null for nobody
     */
    public String explain(Procedure procedure, @Nullable Consumer<String> sink) {
        Procedure shown =
                play(procedure, null)
                        .fault()
                        .map(fault -> shrink(procedure, fault))
                        .orElse(procedure);
        return play(shown, sink).fault().map(Fault::toString).orElse("no fault") + "\n" + shown;
    }

    /** A procedure with the same kind of fault, of which no step can be left out. */
    public Procedure shrink(Procedure procedure, Fault fault) {
        return procedure.shrink(shorter -> play(shorter, null).count(fault.kind()) > 0);
    }
}
