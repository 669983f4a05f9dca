package zabra.cli.data;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import zabra.cli.terminal.ProgressLine;
import zabra.storage.Backup;
import zabra.tools.data.RestoreTool;

/** Reads a state from standard input into a data directory. */
@Command(
        name = "restore",
        description = {
            "Restores a backup from standard input into the directories of a server that does not"
                    + " run.",
            "",
            "The backup is checked before it replaces anything. If it is damaged, the old state"
                + " stays. In an ensemble, restore the same backup on every server before you start"
                + " any of them."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  zabra restore --replace zoo.cfg < backup.zip"})
public final class RestoreCommand implements Callable<Integer> {
    @Mixin private DataOptions directories;

    @Option(names = "--replace", description = "Replace the state that is there.")
    private boolean replace;

    @Option(names = "--create", description = "Create missing directories.")
    private boolean create;

    @Option(names = "--json", description = "Print what was restored as one JSON object.")
    private boolean json;

    @Spec private CommandSpec spec;

    private final InputStream in;

    /** From standard input. */
    public RestoreCommand() {
        this(System.in);
    }

    RestoreCommand(InputStream in) {
        this.in = in;
    }

    @Override
    public Integer call() throws IOException {
        RestoreTool tool = new RestoreTool(directories.location(), replace, create);
        ProgressLine progress = ProgressLine.on(spec.commandLine().getErr(), !json);
        Backup.Summary summary;
        try {
            summary = tool.restore(progress.watch(in, "Read"));
        } finally {
            progress.clear();
        }
        say(summary);
        return 0;
    }

    private void say(Backup.Summary summary) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(BackupCommand.json(summary));
            return;
        }
        out.println("Restored: " + BackupCommand.describe(summary));
        out.println(
                "Restore this backup on every server of the ensemble before you start any of"
                        + " them.");
        out.println(
                "Then restart the clients that ran after the backup was made: servers refuse a"
                        + " client that has seen later transactions than they have.");
    }
}
