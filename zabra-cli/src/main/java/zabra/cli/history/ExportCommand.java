package zabra.cli.history;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.client.Connections;
import zabra.cli.terminal.InterruptNotice;
import zabra.cli.terminal.StandardOutput;
import zabra.cli.terminal.Subcommand;
import zabra.cli.terminal.TerminalWriter;
import zabra.json.JsonObject;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedTree;
import zabra.tools.subtree.Export;

/** Writes a subtree as text. */
@Command(
        name = "export",
        description = {
            "Writes a subtree as JSON lines.",
            "",
            "It reads a running ensemble, or files as they were at a moment. Only an export from"
                    + " files knows which znodes are containers or have a TTL. The summary goes to"
                    + " standard error."
        },
        footer = {
            "",
            "Examples:",
            "  zabra export /app --server zk1:2181 --output app.jsonl",
            "  zabra export /app/config --from zoo.cfg --at 10m"
        })
public final class ExportCommand extends Subcommand {
    @Mixin private SubtreeArgument subtree;

    @Option(
            names = "--at",
            paramLabel = "MOMENT",
            converter = MomentConverter.class,
            description = "With --from: " + Moment.FORMS + " (the default).")
    private Moment at;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write a new file instead of standard output.")
    private Path output;

    @Option(
            names = "--resume",
            description =
                    "Continue an interrupted export to --output. With --from, it keeps its moment.")
    private boolean resume;

    @ArgGroup(exclusive = false)
    private SourceOptions source;

    @Mixin private ConnectionOptions connection;

    @Override
    protected boolean printsData() {
        return true;
    }

    @Override
    protected int run() throws IOException, InterruptedException {
        String path = subtree.path();
        if (at != null && source == null) {
            throw report.usage("--at needs --from");
        }
        if (resume && output == null) {
            throw report.usage("--resume needs --output");
        }
        if (source != null && connection.hasServers()) {
            throw report.usage("give either --from or --server");
        }
        if (source != null && connection.isLocal()) {
            throw report.usage("give either --from or --local");
        }
        if (output != null) {
            Export.checkNew(output);
        }
        try (SourceOptions _ = source) {
            Export.Summary summary =
                    source == null
                            ? new Connections(connection)
                                    .run(client ->
                                            write(
                                                    Export.ofEnsemble(
                                                            client,
                                                            connection.describe(),
                                                            path,
                                                            report::progress)))
                            : write(Export.ofPast(tree(), path, report::progress));
            report.summary(
                    new JsonObject()
                            .put("znodes", summary.znodes())
                            .put("instant", summary.instant()),
                    text(summary));
            return 0;
        }
    }

    /** The end and "10m" have moved since an interrupted export began, so its own moment counts. */
    private PastTree<SortedTree> tree() throws IOException {
        Moment moment = at == null ? Moment.END : at;
        boolean moves = moment.equals(Moment.END) || moment.kind() == Moment.Kind.TIME_AGO;
        Optional<Moment> begun = resume && moves ? Export.interruptedAt(output) : Optional.empty();
        if (begun.isPresent()) {
            report.note(
                    "Continuing %s at its moment %s. To begin again, delete that file."
                            .formatted(Export.partial(output), begun.get()));
        }
        return source.treeAt(begun.orElse(moment), report);
    }

    private String text(Export.Summary summary) {
        return "Znodes exported: "
                + summary.znodes()
                + (summary.instant()
                        ? ". The export is of one instant."
                        : ". The export is NOT of one instant, because clients changed the"
                                + " subtree.")
                + (source == null
                        ? " Containers and TTL znodes appear as persistent; --from keeps them."
                        : "");
    }

    private Export.Summary write(Export export) throws IOException, InterruptedException {
        if (output != null) {
            try (InterruptNotice _ =
                    new InterruptNotice(
                            report,
                            () ->
                                    Export.partial(output)
                                            + " has a part of the export. Add --resume to finish"
                                            + " it.")) {
                return export.write(output, resume);
            }
        }
        if (report.out() instanceof TerminalWriter terminal) {
            return export.write(
                    new ByteArrayOutputStream() {
                        @Override
                        public void write(byte[] line) {
                            report.close();
                            terminal.print(new String(line, StandardCharsets.UTF_8));
                            terminal.flush();
                        }
                    });
        }
        try (StandardOutput out = new StandardOutput()) {
            out.closeToOthers(report::warn);
            return export.write(new BufferedOutputStream(out, 1 << 16));
        }
    }
}
