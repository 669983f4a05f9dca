package zabra.cli.data;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import zabra.cli.terminal.InterruptNotice;
import zabra.cli.terminal.ProgressLine;
import zabra.cli.terminal.Subcommand;
import zabra.tools.data.RestoreTool;

/** Restores a backup or a past moment on a stopped server, or undoes that. */
@Command(
        name = "restore",
        description = {
            "Restores a backup or a past moment on a stopped server.",
            "",
            "Begin with --plan on one server. It shows what is there and what comes, and prints one"
                + " command. Stop all servers, and run that command on each. It refuses where it"
                + " would give another tree.",
            "",
            "The source is checked before it replaces anything. The old files stay in"
                    + " DATADIR/saved-N until you delete them, and --back returns to them.",
            "",
            "Without --plan or --from it reads standard input. The mode exact restores an archive"
                + " as it is. Clients that ran after the backup need a restart. In the mode"
                + " new-epoch all sessions expire, and running clients recover by themselves. That"
                + " is the default with --plan, --from, --at or --epoch, and for a snapshot of the"
                + " admin server."
        },
        footer = {
            "",
            "Examples:",
            "  zabra restore zoo.cfg --plan --at 10m",
            "  zabra restore zoo.cfg --plan --from s3://backups/zabra",
            "  zabra restore --replace zoo.cfg < backup.zip"
        })
public final class RestoreCommand extends Subcommand {
    @Mixin private RestoreOptions options;

    private final InputStream in;

    /** From standard input. */
    public RestoreCommand() {
        this(System.in);
    }

    RestoreCommand(InputStream in) {
        this.in = in;
    }

    @Override
    protected int run() throws IOException {
        options.check(report, in.equals(System.in));
        RestoreTool tool = options.target();
        RestoreText text = new RestoreText(report, tool);
        try (InterruptNotice _ = text.noticeOnInterrupt()) {
            if (options.goesBack()) {
                new BackRun(report, text, tool, options).run(options.backZxid());
            } else {
                restore(tool, text);
            }
        }
        if (options.applies()) {
            tool.syncWarnings().forEach(report::warn);
        }
        return 0;
    }

    private void restore(RestoreTool tool, RestoreText text) throws IOException {
        ProgressLine progress = ProgressLine.on(report.err(), !report.isJson());
        try (InputStream file = options.openArchive()) {
            if (options.applies()) {
                tool.putBack();
            }
            InputStream input =
                    options.plain(
                            new BufferedInputStream(
                                    progress.watch(file == null ? in : file, "Read")));
            if (options.startsNewEpoch(input)) {
                new TreeRun(report, text, tool, options).run(input);
            } else {
                new ArchiveRun(report, text, tool, options, progress).run(input);
            }
        } finally {
            progress.clear();
        }
    }
}
