package zabra.cli.history;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.client.EnsembleOptions;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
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
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  zabra import app.jsonl --server new:2181",
            "  zabra export /app -s old:2181 | zabra import - -s new:2181 --to /copy --yes"
        })
public final class ImportCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", description = "The export, or - for standard input.")
    private Path file;

    @Option(
            names = "--to",
            paramLabel = "PATH",
            converter = SubtreeConverter.class,
            description = "Another path for the root of the subtree.")
    private String target;

    @Mixin private EnsembleOptions session;
    @Mixin private MergeOptions merge;
    @Mixin private Report report;

    @Override
    public Integer call() throws IOException, InterruptedException {
        boolean piped = file.toString().equals("-");
        if (!piped && Files.isRegularFile(file)) {
            return run(file);
        }
        // The export is read twice.
        Path copy = Files.createTempFile("zabra-import", ".jsonl");
        copy.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(copy)) {
            if (piped) {
                System.in.transferTo(out);
            } else {
                Files.copy(file, out);
            }
        }
        return run(copy);
    }

    private int run(Path export) throws IOException, InterruptedException {
        try (Report out = report) {
            return session.run(client -> {
                Import work = new Import(client, export, target, merge.rules(), out::progress);
                Plan plan = merge.plan(work, session.servers(), out);
                work.notes().forEach(out::say);
                return merge.apply(work, plan, new JsonObject().put("notes", work.notes()), out);
            });
        }
    }
}
