package zabra.cli.history;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import zabra.cli.terminal.Report;
import zabra.protocol.Zxid;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.Replay;
import zabra.tools.history.Scratch;
import zabra.tools.history.SortedTree;
import zabra.tools.history.Source;

/** The options that name the files of a history. */
public final class SourceOptions extends KeyOptions implements Closeable {
    /** What a source may be. */
    public static final String FORMS =
            "A zoo.cfg, a data directory, a backup, a snapshot, or a continuous backup (a directory"
                    + " or s3://BUCKET/PREFIX).";

    /** The help of {@code --unverified}. */
    public static final String UNVERIFIED =
            "Accept a tree that may be inexact, if the files give no exact one.";

    @Option(
            names = "--from",
            required = true,
            paramLabel = "SOURCE",
            converter = PlaceConverter.class,
            description = FORMS)
    private String place;

    @Option(
            names = "--log",
            paramLabel = "DATALOGDIR",
            description = "The dataLogDir, if the source is a dataDir.")
    private Path log;

    @Option(names = "--unverified", description = UNVERIFIED)
    private boolean unverified;

    private final List<SortedTree> trees = new ArrayList<>();

    /** Where a zip archive is unpacked. */
    public static Path scratch() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    boolean isGiven() {
        return place != null;
    }

    /** Takes a server's files for the source. {@code dataLogDir} may be null. */
    void useUnlessGiven(Path server, Path dataLogDir) {
        if (place == null) {
            place = server.toString();
            log = log == null ? dataLogDir : log;
        }
    }

    Source open(Report report) throws IOException {
        return Source.open(place, log, scratch(), keys(), report::note);
    }

    /**
     * Opens a saved copy, whose path may be relative to the dataDir of the source. No saved copy is
     * encrypted.
     */
    static Source openSavedCopy(String name, Source source) throws IOException {
        Path copy =
                source.directory()
                        .filter(_ -> !Files.exists(Path.of(name)))
                        .map(files -> files.resolveSibling(name))
                        .orElse(Path.of(name));
        return Source.open(copy.toString(), null, room(source).directory());
    }

    /** Builds the tree, and says which transaction the moment means. */
    PastTree<SortedTree> treeAt(Moment moment, Report report) throws IOException {
        try (Source source = open(report)) {
            return treeAt(source, moment, report);
        }
    }

    /** The same from a source that the caller has opened. */
    PastTree<SortedTree> treeAt(Source source, Moment moment, Report report) throws IOException {
        return treeAt(source, moment, room(source), report);
    }

    /** The same with another place for temporary files. */
    PastTree<SortedTree> treeAt(Source source, Moment moment, Scratch room, Report report)
            throws IOException {
        PastTree<SortedTree> past =
                source.sortedTreeAt(
                        moment, new Replay(unverified, report::progress, report::warn), room);
        trees.add(past.tree());
        report.note("Using " + meaning(moment) + past + ".");
        return past;
    }

    /** A zxid needs no explanation, because the text of the tree names it. */
    private static String meaning(Moment moment) {
        return switch (moment.kind()) {
            case ZXID -> "";
            case END -> "the newest data: ";
            case BEFORE_ZXID -> "the data from before " + Zxid.toString(moment.value()) + ": ";
            case TIME, TIME_AGO -> "the data as of " + moment + ": ";
        };
    }

    /** In a container, the dataDir may be the only place to write. */
    public static Scratch room(Source source) {
        return Scratch.in(
                source.directory().filter(_ -> !Files.isWritable(scratch())).orElse(scratch()));
    }

    /** Frees the temporary files of all trees. */
    @Override
    public void close() throws IOException {
        for (SortedTree tree : trees) {
            tree.close();
        }
    }
}
