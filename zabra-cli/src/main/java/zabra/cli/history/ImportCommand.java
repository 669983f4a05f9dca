package zabra.cli.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.client.Connections;
import zabra.cli.terminal.InterruptNotice;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.tools.data.InputFile;
import zabra.tools.subtree.Import;
import zabra.tools.subtree.Plan;

/** Writes an export into a running ensemble. */
@Command(
        name = "import",
        description = {
            "Writes an export into a running ensemble.",
            "",
            "It checks the whole file, shows its plan and asks first. It only creates missing"
                + " znodes, unless you give --overwrite or --delete. If it is interrupted, run it"
                + " again."
        },
        footer = {
            "",
            "Examples:",
            "  zabra import app.jsonl --server new:2181",
            "  zabra export /app -s old:2181 | zabra import - -s new:2181 --to /copy --yes"
        })
public final class ImportCommand extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "The export, or - for standard input.")
    private Path file;

    @Option(
            names = "--to",
            paramLabel = "PATH",
            converter = SubtreeConverter.class,
            description = "Another path for the root of the subtree.")
    private String target;

    @Mixin private ConnectionOptions connection;
    @Mixin private MergeOptions merge;

    @Override
    protected int run() throws IOException, InterruptedException {
        try (InterruptNotice _ = merge.interruptNotice(report)) {
            return importFile();
        }
    }

    private int importFile() throws IOException, InterruptedException {
        if (file.toString().equals("-")) {
            // The export is read more than once.
            return run(InputFile.copy("standard input", System.in), "standard input");
        }
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory. Name the file of an export");
        }
        if (Files.notExists(file)) {
            throw new NoSuchFileException(file.toString());
        }
        return run(InputFile.unpacked(file), file.toString());
    }

    private int run(Path export, String name) throws IOException, InterruptedException {
        connection.announce();
        String servers = connection.describe();
        return new Connections(connection)
                .run(client -> {
                    Import work =
                            new Import(
                                    client,
                                    connection.credentials(),
                                    export,
                                    name,
                                    target,
                                    merge.rules(),
                                    report::progress);
                    Plan plan = merge.plan(work, servers, false, report);
                    work.notes().forEach(report::say);
                    JsonObject json = new JsonObject().put("notes", work.notes());
                    merge.sayRules(connection, client, json, report);
                    boolean applied = merge.apply(work, plan, json, report);
                    report.result(() -> json, () -> MergeOptions.outcome(plan, applied));
                    return 0;
                });
    }
}
