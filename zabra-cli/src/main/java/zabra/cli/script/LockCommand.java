package zabra.cli.script;

import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.client.Connections;
import zabra.cli.terminal.Durations;
import zabra.cli.terminal.Failure;
import zabra.client.ZabraClient;
import zabra.tools.script.LockedCommand;
import zabra.tools.script.LockedCommand.End;
import zabra.tools.script.OncePerPeriod;
import zabra.tools.script.UserCommand;

/** Runs a command under a lock. */
@Command(
        name = "lock",
        customSynopsis = "zabra lock [OPTIONS] PATH -- COMMAND...",
        description = {
            "Runs a command while it holds a lock.",
            "",
            "The command gets a fencing token in ZABRA_LOCK_TOKEN. If the lock cannot be renewed,"
                    + " the command and its children get SIGTERM and then SIGKILL, before another"
                    + " client can get the lock. Curator's InterProcessMutex may use the same path."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "N:the command's own code, or 128 plus the number of a signal",
            "2:wrong arguments",
            "69:the command did not run: no server answered, or a server refused the lock",
            "75:the command did not run: the lock was not free within --wait",
            "76:the lock was lost, and the command was stopped",
            "77:the command has succeeded, but has left processes that had to be stopped",
            "126:the command cannot be run",
            "127:the command was not found"
        },
        footer = {
            "",
            "Examples:",
            "  zabra lock /locks/deploy -- ./deploy.sh production",
            "  zabra lock /locks/report --wait 0 -- make report",
            "  zabra lock /locks/mail --once-per 1h -- ./send-mail.sh"
        })
public final class LockCommand extends ScriptCommand {
    private static final int UNAVAILABLE = 69;
    private static final int NOT_FREE = 75;
    private static final int LOST = 76;
    private static final int KILLED = 77;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "The program and its arguments, after --.")
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = Durations.Seconds.class,
            description =
                    "How long to wait for a server (5s) and for the lock (for ever). 0 takes only a"
                            + " free lock. A bare number is seconds.")
    private Duration wait = ChronoUnit.FOREVER.getDuration();

    @Option(
            names = "--session-timeout",
            paramLabel = "DURATION",
            converter = Durations.Seconds.class,
            description =
                    "The lock of a dead machine passes on after this time (30s). The command"
                            + " survives an outage of a third of it. A bare number is seconds.")
    private Duration sessionTimeout = Duration.ofSeconds(30);

    @Option(
            names = "--once-per",
            paramLabel = "DURATION",
            converter = Durations.Seconds.class,
            description =
                    "Skip the command, and exit with 0, if it has succeeded on any machine in this"
                            + " period. A bare number is seconds.")
    private @Nullable Duration period;

    private final long beginNanos = System.nanoTime();

    /** Standard output belongs to the user's command. */
    @Override
    protected boolean printsData() {
        return true;
    }

    @Override
    protected int run() throws InterruptedException {
        if (wait.isNegative()) {
            throw report.usage("--wait must not be negative");
        }
        if (sessionTimeout.compareTo(Duration.ofSeconds(1)) < 0) {
            throw report.usage("--session-timeout must be at least 1s");
        }
        if (period != null && period.compareTo(Duration.ofSeconds(1)) < 0) {
            throw report.usage("--once-per must be at least 1s");
        }
        LockedCommand locked =
                new LockedCommand(path, userCommand(words).orElseThrow(), report::warn);
        // Cron mails any output.
        if (report.canAsk()) {
            connection.announce();
        }
        StopSignals signals = new StopSignals(locked);
        try (signals) {
            return signals.end(
                    new Connections(connection)
                            .runLasting(
                                    sessionTimeout,
                                    // A wrong address must not make a call wait for ever.
                                    wait.equals(ChronoUnit.FOREVER.getDuration())
                                            ? Duration.ZERO
                                            : wait,
                                    (_, _) -> {},
                                    client -> exitCode(run(locked, client, signals))));
        } catch (UserCommand.StartException e) {
            return fail(e);
        } catch (IOException e) {
            return fail("zabra: ", Failure.of(e), UNAVAILABLE);
        } catch (InterruptedException e) {
            if (!signals.hasReceivedOne()) {
                throw e;
            }
            return signals.end(0);
        }
    }

    private End run(LockedCommand locked, ZabraClient client, StopSignals signals)
            throws IOException, InterruptedException {
        Duration left = wait.minusNanos(System.nanoTime() - beginNanos);
        if (period == null) {
            return locked.run(client, left, _ -> true);
        }
        OncePerPeriod once = new OncePerPeriod(client, path, period, beginNanos);
        End end = locked.run(client, left, once::begin);
        // The signal may have stopped a worker of a command that has exited with 0.
        return signals.isCutShort() ? end : once.finish(end);
    }

    private int exitCode(End end) {
        return switch (end) {
            case End.Exited(int code) -> code;
            case End.Killed(int code, String message) ->
                    fail(
                            "zabra: ",
                            new Failure("FAILED", path, message),
                            code == 0 ? KILLED : code);
            case End.NotAcquired() ->
                    fail(
                            "zabra: ",
                            new Failure(
                                    "OPERATIONTIMEOUT",
                                    path,
                                    "did not get the lock " + path + " within --wait"),
                            NOT_FREE);
            case End.Skipped() -> {
                // Cron mails any output.
                if (report.canAsk()) {
                    report.note("Skipped: another call has run the command in this period.");
                }
                yield 0;
            }
            case End.Lost(String message) ->
                    fail(
                            "zabra: ",
                            new Failure("LOCKLOST", path, "lost the lock " + path + ": " + message),
                            LOST);
        };
    }
}
