package zabra.simulator.procedure;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What an installer or an orchestrator does with some machines, which all begin empty and stopped.
 *
 * @param title the first number of voters, and the jobs with their paces
 * @param startMillis how long a simulated process needs before it reads its files
 */
public record Procedure(String title, int startMillis, boolean reconfigEnabled, List<Step> steps) {
    /** The servers have the numbers from 1 to this one. */
    public static final int MACHINES = 7;

    public Procedure {
        steps = List.copyOf(steps);
    }

    public static Procedure draw(long seed) {
        return new Generator(seed).procedure();
    }

    /** Leaves out steps while the procedure still has the property. */
    Procedure shrink(Predicate<Procedure> property) {
        Procedure best = this;
        for (int before = Integer.MAX_VALUE; best.steps.size() < before; ) {
            before = best.steps.size();
            for (int length : new int[] {8, 4, 2, 1}) {
                for (int from = best.steps.size() - length; from >= 0; from -= length) {
                    Procedure shorter = best.without(from, from + length);
                    best = property.test(shorter) ? shorter : best;
                }
            }
        }
        return best;
    }

    private Procedure without(int from, int to) {
        List<Step> rest = new ArrayList<>(steps);
        rest.subList(from, to).clear();
        return new Procedure(title, startMillis, reconfigEnabled, rest);
    }

    @Override
    public String toString() {
        String head =
                "%s. A start takes %d ms, reconfigEnabled=%s"
                        .formatted(title, startMillis, reconfigEnabled);
        return steps.stream().map(step -> "\n  " + step).collect(Collectors.joining("", head, ""));
    }
}
