package zabra.cli.data;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import zabra.tools.data.PurgeTool;

/** Removes old snapshots and logs now, as a server does by the hour where it is told to. */
@Command(
        name = "purge",
        description = {
            "Removes snapshots and transaction logs that no recovery needs. The server may run"
                    + " meanwhile.",
            "",
            "What is kept is read through first: only good snapshots count. autopurge.purgeInterval"
                    + " in zoo.cfg has a server do the same every few hours."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  zabra purge zoo.cfg"})
public final class PurgeCommand implements Callable<Integer> {
    private static final int KEEP_MIN = 3;

    @Mixin private DataOptions directories;

    @Option(
            names = "--keep",
            paramLabel = "COUNT",
            defaultValue = "3",
            description = "Snapshots to keep, with the logs after them: 3 (the default) or more.")
    private int keep;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        if (keep < KEEP_MIN) {
            throw new ParameterException(
                    spec.commandLine(), "--keep " + keep + ": it must be 3 or more");
        }

        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        PurgeTool.purge(
                directories.location(), keep, out, damage -> err.println("warning: " + damage));
        return 0;
    }
}
