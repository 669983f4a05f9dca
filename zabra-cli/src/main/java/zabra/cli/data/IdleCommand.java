package zabra.cli.data;

import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import zabra.cli.terminal.Subcommand;

/** Holds a container open. */
@Command(
        name = "idle",
        hidden = true,
        description = {
            "Does nothing until it is stopped.",
            "",
            "It keeps a container and its volumes available while no server runs."
        })
public final class IdleCommand extends Subcommand {
    @Override
    protected int run() throws InterruptedException {
        // Else the signal's number would be the exit code.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> Runtime.getRuntime().halt(0), "shutdown"));
        new CountDownLatch(1).await();
        return 0;
    }
}
