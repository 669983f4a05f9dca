package zabra.cli.data;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.tools.data.PurgeTool;

/** Removes old snapshots and logs now, as a server does by the hour where it is told to. */
@Command(
        name = "purge",
        description = {
            "Removes snapshots and logs that no recovery needs.",
            "",
            "The server may run meanwhile. What is kept is read through first: only good snapshots"
                + " count. autopurge.purgeInterval in zoo.cfg has a server do the same every few"
                + " hours."
        },
        footer = {"", "Example:", "  zabra purge zoo.cfg"})
public final class PurgeCommand extends Subcommand {
    private static final int KEEP_MIN = 3;

    @Mixin private DataOptions directories;

    @Option(
            names = "--keep",
            paramLabel = "COUNT",
            defaultValue = "3",
            description = "Snapshots to keep, with the logs after them: 3 (the default) or more.")
    private int keep;

    @Override
    protected int run() throws IOException {
        if (keep < KEEP_MIN) {
            throw report.usage("--keep " + keep + ": it must be 3 or more");
        }

        List<String> removed = new ArrayList<>();
        PurgeTool.purge(
                directories.location(),
                keep,
                file -> {
                    removed.add(file.path());
                    report.say(file.text());
                },
                report::warn);
        report.jsonResult(new JsonObject().put("removed", removed));
        return 0;
    }
}
