package zabra.cli.files;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.history.PlaceConverter;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Subcommand;
import zabra.cli.terminal.TerminalWriter;
import zabra.protocol.MarshallingException;
import zabra.tools.backup.ObjectStore;
import zabra.tools.data.InputFile;
import zabra.tools.files.LogTool;
import zabra.tools.history.FileKind;

/** Prints a transaction log, or writes a better copy of it, in the reference's words. */
@Command(
        name = "log",
        description = {
            "Shows who changed what, and when.",
            "",
            "The server may be running. It prints one line for each change, also inside a multi. A"
                + " single log file without filters is printed as ZooKeeper's zkTxnLogToolkit.sh"
                + " does.",
            "",
            "The file itself is never changed: with --recover and --chop a copy beside it is"
                    + " written. Stop the server before you put a copy in the place of the file."
        },
        footer = {
            "",
            "Examples:",
            "  zabra log /var/lib/zookeeper/version-2/log.1",
            "  zabra log zoo.cfg --path /app --kind delete --since 1h",
            "  zabra log zoo.cfg --path /app --summary",
            "  zabra log zoo.cfg --history /app/config",
            "  zabra log zoo.cfg --follow --json",
            "  zabra log --recover log.1      writes log.1.fixed",
            "  zabra log --chop --zxid 0x2a log.1    writes log.1.chopped42"
        })
public final class LogCommand extends Subcommand {

    @Parameters(
            paramLabel = "SOURCE",
            converter = PlaceConverter.class,
            arity = "1..*",
            description =
                    "A zoo.cfg, a data directory, a backup, a continuous backup, or log files.")
    private List<String> places;

    @Mixin private SearchOptions search;

    @Option(
            names = {"-d", "--dump"},
            description = "Print all transactions. That is the default.")
    private boolean dump;

    @Option(
            names = {"-r", "--recover"},
            description = "Write a copy in which damaged records have a right checksum.")
    private boolean recover;

    @Option(
            names = {"-v", "--verbose"},
            description = "With --recover: print all transactions, not only damaged ones.")
    private boolean verbose;

    @Option(
            names = {"-y", "--yes"},
            description = "With --recover: do not ask.")
    private boolean yes;

    @Option(
            names = {"-c", "--chop"},
            description = "Write a copy that ends with the transaction of --zxid.")
    private boolean chop;

    @Option(
            names = {"-z", "--zxid"},
            paramLabel = "ZXID",
            description = "The transaction to show, or the last one to keep, such as 42 or 0x2a.")
    private String zxid;

    @Override
    protected int run() throws IOException, InterruptedException {
        if (places.size() == 1 && !search.isUsed() && !ObjectStore.isRemote(places.getFirst())) {
            places = List.of(unpacked(places.getFirst()));
        }
        if (places.size() == 1 && !search.isUsed() && !isHistory(places.getFirst())) {
            return readFile(Path.of(places.getFirst()), report.isJson());
        }
        if (chop || recover) {
            throw report.usage("--chop and --recover take one log file, and no filter");
        }
        if (zxid != null) {
            search.only(parse(zxid));
        }
        return search.search(places, report);
    }

    /** The kind of a file decides how it is printed, and shows only after the unpacking. */
    private String unpacked(String place) throws IOException {
        Path file = Path.of(place);
        if (!InputFile.needsUnpacking(file)) {
            return place;
        }
        if (chop || recover) {
            throw report.usage(
                    "--chop and --recover write beside the log, so they take no pipe and no"
                            + " compressed file");
        }
        return InputFile.unpacked(file).toString();
    }

    private static boolean isHistory(String place) throws IOException {
        if (ObjectStore.isRemote(place) || Files.isDirectory(Path.of(place))) {
            return true;
        }
        Path file = Path.of(place);
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            return false;
        }
        FileKind kind = FileKind.of(FileKind.head(file));
        return kind == FileKind.BACKUP
                || (kind == FileKind.OTHER && place.matches(".*\\.(cfg|conf|properties)"));
    }

    private int readFile(Path file, boolean json) throws IOException {
        boolean copies = (chop && zxid != null) || (recover && !dump);
        if (!copies) {
            report.printInBlocks();
        }
        PrintWriter out = copies ? report.text() : report.out();
        try (LogTool log = new LogTool(file, out, field -> TerminalWriter.oneLine(out, field))) {
            if (!json) {
                log.printHeader();
            }
            if (!copies) {
                log.dump(json);
                return 0;
            }
            if (chop && zxid != null) {
                log.chop(parse(zxid));
            } else {
                BufferedReader in =
                        new BufferedReader(
                                new InputStreamReader(System.in, Charset.defaultCharset()));
                if (!log.recover(verbose, yes ? null : () -> answer(in, out))) {
                    printJsonIfAsked(Failure.failed("Recovery aborted."));
                    return 1;
                }
            }
            report.jsonResult(log.copyJson());
            return 0;
        } catch (MarshallingException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private long parse(String number) {
        try {
            return Long.decode(number);
        } catch (NumberFormatException e) {
            throw report.usage("--zxid: '" + number + "' is no number", e);
        }
    }

    /** The first letter of y(es), n(o) or a(bort); the last one where nobody answers. */
    private static char answer(BufferedReader in, PrintWriter out) throws IOException {
        while (true) {
            out.print("Would you like to fix it (Yes/No/Abort) ? ");
            out.flush();
            String answer = in.readLine();
            if (answer == null) {
                return 'a';
            }
            char letter = answer.isBlank() ? ' ' : Character.toLowerCase(answer.strip().charAt(0));
            if ("yna".indexOf(letter) >= 0) {
                return letter;
            }
        }
    }
}
