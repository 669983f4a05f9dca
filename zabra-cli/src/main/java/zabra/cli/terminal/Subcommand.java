package zabra.cli.terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import zabra.client.ClientException;
import zabra.storage.StorageException;

/** What every command shares: {@code --help}, {@code --json}, and how it reports a failure. */
@Command(mixinStandardHelpOptions = true)
public abstract class Subcommand implements Callable<Integer> {
    private static final int FAILED = 1;

    @Mixin protected Report report;

    /** Does the work, and returns the exit code. */
    protected abstract int run() throws IOException, InterruptedException;

    /** Whether standard output has data or a log, so that a failure's JSON must not go there. */
    protected boolean printsData() {
        return false;
    }

    @Override
    public final Integer call() {
        try (Report _ = report) {
            return run();
        } catch (ParameterException e) {
            throw e;
        } catch (IOException | UncheckedIOException | StorageException | ClientException e) {
            return fail("zabra: ", Failure.of(e), FAILED);
        } catch (InterruptedException | RuntimeException | Error e) {
            e.printStackTrace(report.err());
            printJsonIfAsked(Failure.of(e));
            return FAILED;
        }
    }

    /**
     * Prints a failure for people and, with {@code --json}, for programs. Returns the exit code.
     */
    protected final int fail(String prefix, Failure failure, int exitCode) {
        report.note(prefix + failure.message());
        printJsonIfAsked(failure);
        return exitCode;
    }

    /** For a failure whose text is already printed. */
    protected final void printJsonIfAsked(Failure failure) {
        if (report.isJson()) {
            printJson(failure);
        }
    }

    /** For a failure before the options are read. */
    public final void printJson(Failure failure) {
        (printsData() ? report.err() : report.out()).println(report.json(failure));
    }
}
