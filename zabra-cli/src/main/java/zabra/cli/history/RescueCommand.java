package zabra.cli.history;

import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.Replay;
import zabra.tools.recovery.Rescue;

/** Makes the survivor of a lost quorum an ensemble of one. */
@Command(
        name = "rescue",
        description = {
            "Makes a stopped server the only voter.",
            "",
            "Use it after the quorum is lost for good. It shows what may be lost, asks, and saves"
                    + " the old files. Run it on one server only: the one with the highest zxid."
        },
        footer = {"", "Example:", "  zabra rescue zoo.cfg --dry-run"})
public final class RescueCommand extends Subcommand {
    @Parameters(paramLabel = "zoo.cfg", description = "The survivor's configuration.")
    private Path file;

    @Option(names = "--dry-run", description = "Show the plan, and change nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    @Option(names = "--unverified", description = SourceOptions.UNVERIFIED)
    private boolean unverified;

    @Override
    protected int run() throws IOException {
        if (!dryRun) {
            new RestoreTool(new DataLocation(file, null), true, false).putBack();
        }
        Rescue rescue = new Rescue(file, new Replay(unverified, report::progress, report::warn));
        rescue.plan().forEach(report::say);
        rescue.check();
        JsonObject json =
                rescue.start().json().put("removed", rescue.removed()).put("applied", !dryRun);
        if (dryRun) {
            report.result(() -> json, () -> "Nothing was changed.");
            return 0;
        }
        if (!yes) {
            report.confirm();
        }
        Path saved = rescue.apply();
        report.result(
                () -> json.put("saved", saved),
                () ->
                        "Done. The old files are in "
                                + saved
                                + ". Start this server. Then add servers with empty disks:"
                                + " zabra ensemble add.");
        return 0;
    }
}
