package zabra.simulator.search;

import java.util.stream.Collectors;
import zabra.simulator.check.Violation;

/** A schedule that breaks a rule. */
public record Finding(Schedule schedule, Violation violation) {
    /** The command that does this again. */
    public String command() {
        return "bin/zabra simulate replay '" + schedule + "'";
    }

    /** What is broken, the steps, and how to see it again. */
    public String report() {
        return "BROKEN "
                + violation.getMessage()
                + (violation.getCause() == null ? "" : "\n  " + violation.getCause())
                + schedule.lines().stream()
                        .map(line -> "\n    " + line)
                        .collect(Collectors.joining())
                + "\n  to see it again: "
                + command()
                + " --trace";
    }
}
