package zabra.mutation;

import org.pitest.mutationtest.DetectionStatus;
import org.pitest.mutationtest.engine.MutationDetails;

/**
 * One planted bug, and what became of it.
 *
 * @param id differs from that of every other mutant, also in another version of its class
 * @param method for a lambda, the method that contains it
 * @param kind a short name of PIT's mutator
 * @param test the test that has noticed it; empty for none
 */
record Mutant(
        String id,
        String className,
        String method,
        int line,
        String kind,
        String description,
        DetectionStatus status,
        String test) {

    /** A mutant that no test has seen yet. */
    static Mutant of(MutationDetails details, String classVersion) {
        String id =
                String.join(
                        " ",
                        details.getClassName().asJavaName(),
                        classVersion,
                        details.getMethod() + details.getId().getLocation().getMethodDesc(),
                        details.getMutator().replaceFirst(".*\\.", ""),
                        // The copies of a finally block come in any order.
                        details.getId().getIndexes().stream().sorted().toList().toString());
        return new Mutant(
                id,
                details.getClassName().asJavaName(),
                details.getMethod()
                        .replaceFirst("lambda\\$(.*)\\$\\d+", "$1")
                        .replace("<init>", "new"),
                details.getLineNumber(),
                kind(details.getMutator()),
                details.getDescription().replaceAll("[a-z/]+/", ""),
                DetectionStatus.NOT_STARTED,
                "");
    }

    private static String kind(String mutator) {
        if (mutator.contains("Boundary")) {
            return "boundary";
        } else if (mutator.contains("Conditional")) {
            return "condition";
        } else if (mutator.contains("Return")) {
            return "return";
        }
        return mutator.contains("VoidMethodCall") ? "call" : "math";
    }

    static Mutant parse(String text) {
        String[] fields = text.split("\t", -1);
        return new Mutant(
                fields[0],
                fields[1],
                fields[2],
                Integer.parseInt(fields[3]),
                fields[4],
                fields[5],
                DetectionStatus.valueOf(fields[6]),
                fields[7]);
    }

    String text() {
        return String.join(
                "\t", id, className, method, "" + line, kind, description, status.name(), test);
    }

    /** A later pass that does not reach a mutant does not undo what an earlier one has found. */
    Mutant after(DetectionStatus found, String byTest) {
        return found == DetectionStatus.NO_COVERAGE && wasTried()
                ? this
                : new Mutant(id, className, method, line, kind, description, found, byTest);
    }

    boolean wasTried() {
        return status != DetectionStatus.NOT_STARTED;
    }

    /** A memory error does not count, because the garbage of earlier mutants can cause it. */
    boolean isNoticed() {
        return status.isDetected() && status != DetectionStatus.MEMORY_ERROR;
    }

    /** How verdicts name it, such as {@code zab.Tally.reach boundary}. */
    String place() {
        return className.replaceFirst(".*\\.(\\w+\\.[^.]+)", "$1") + "." + method + " " + kind;
    }
}
