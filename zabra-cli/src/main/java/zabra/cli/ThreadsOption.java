package zabra.cli;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option {@code --threads} of the commands that simulate. */
final class ThreadsOption {
    private static final int THREADS_MAX = 1024;

    @Option(
            names = "--threads",
            description =
                    "How many runs at a time (one for each core). The output does not depend on"
                            + " it.")
    private int threads = Math.min(THREADS_MAX, Runtime.getRuntime().availableProcessors());

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    int count() {
        if (threads < 1 || threads > THREADS_MAX) {
            throw new ParameterException(spec.commandLine(), "--threads 1 to " + THREADS_MAX);
        }
        return threads;
    }
}
