package zabra.cli.history;

import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.terminal.InterruptNotice;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.protocol.Zxid;
import zabra.tools.data.DataLocation;
import zabra.tools.data.RestoreTool;
import zabra.tools.history.Moment;
import zabra.tools.history.Replay;
import zabra.tools.recovery.Rescue;

/** Makes the survivor of a lost quorum an ensemble of one. */
@Command(
        name = "rescue",
        description = {
            "Makes a stopped server the only voter.",
            "",
            "Use it after the quorum is lost for good. It shows what may be lost, asks, and saves"
                    + " the old files. Run it on one server only: the one with the highest zxid.",
            "",
            "Of a damaged log it keeps the part before the damage. With --yes, that needs --at."
        },
        footer = {"", "Example:", "  zabra rescue zoo.cfg --dry-run"})
public final class RescueCommand extends Subcommand {
    private static final String INTERRUPTED =
            "The rescue is not complete, and the old files are kept. Run the same command again"
                    + " before you start the server";

    @Parameters(paramLabel = "zoo.cfg", description = "The survivor's configuration.")
    private Path file;

    @Option(
            names = {"--at", "--until"},
            paramLabel = "MOMENT",
            converter = MomentConverter.class,
            description = "Discard the transactions after this moment: " + Moment.FORMS + ".")
    private Moment until;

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
        Rescue rescue =
                new Rescue(
                        file,
                        until == null ? Moment.END : until,
                        new Replay(unverified, report::progress, report::warn));
        rescue.plan().forEach(report::say);
        rescue.rules().warning().ifPresent(report::warn);
        rescue.check();
        JsonObject json =
                rescue.tree().json().put("removed", rescue.removed()).put("applied", !dryRun);
        json.put("access", rescue.rules().json());
        rescue.damage().ifPresent(damage -> json.put("damage", damage));
        if (dryRun) {
            report.result(() -> json, () -> "Nothing was changed.");
            return 0;
        }
        if (!yes) {
            report.confirm();
        } else if (rescue.damage().isPresent()) {
            throw new IOException(
                    "the log is damaged, and nobody was asked. Nothing was changed. To accept the"
                            + " loss, add --at "
                            + Zxid.toString(rescue.tree().past().point().zxid()));
        }
        Path saved;
        try (InterruptNotice _ = new InterruptNotice(report, () -> INTERRUPTED)) {
            saved = rescue.apply();
        }
        json.put("saved", saved)
                .put("startCommand", rescue.startCommand())
                .put("addCommands", rescue.addCommands());
        report.result(() -> json, () -> "Done. The old files are in " + saved + next(rescue));
        return 0;
    }

    private static String next(Rescue rescue) {
        StringBuilder text = new StringBuilder(".\nStart this server, as its service or with:\n  ");
        text.append(rescue.startCommand());
        if (!rescue.addCommands().isEmpty()) {
            text.append(
                    """

                    Then add the other servers, one at a time. Do not start them with their old
                    zoo.cfg: two of them would serve another tree. Run each command here, as this
                    server's system user. It says how to start that server, and waits for it.
                    Change the address or the ports if they differ:\
                    """);
            rescue.addCommands().forEach(command -> text.append("\n  ").append(command));
        }
        return text.toString();
    }
}
