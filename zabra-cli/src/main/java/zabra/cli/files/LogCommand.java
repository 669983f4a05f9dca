package zabra.cli.files;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import zabra.cli.terminal.TerminalWriter;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.LogRecords;
import zabra.storage.StorageException;

/** Prints a transaction log, or writes a better copy of it, in the reference's words. */
@Command(
        name = "log",
        description = {
            "Prints the transactions in a file of the log, as ZooKeeper's zkTxnLogToolkit.sh does."
                    + " The server may run meanwhile.",
            "",
            "The file itself is never changed: with --recover and --chop a copy beside it is"
                    + " written. Stop the server before you put a copy in the place of the file."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  zabra log /var/lib/zookeeper/version-2/log.1",
            "  zabra log --json log.1 | jq 'select(.path == \"/config\")'",
            "  zabra log --recover log.1      writes log.1.fixed",
            "  zabra log --chop --zxid 0x2a log.1    writes log.1.chopped42"
        })
public final class LogCommand implements Callable<Integer> {
    private static final int BUFFER = 1 << 16;

    @Parameters(paramLabel = "FILE", description = "A file named log.ZXID.")
    private Path file;

    @Option(
            names = {"-d", "--dump"},
            description = "Print all transactions. That is the default.")
    private boolean dump;

    @Option(names = "--json", description = "Print one JSON object a line.")
    private boolean json;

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
            description = "The last transaction to keep, such as 42 or 0x2a.")
    private String zxid;

    @Spec private CommandSpec spec;

    private PrintWriter out;
    private final TxnText text = new TxnText(field -> TerminalWriter.oneLine(out, field));

    @Override
    public Integer call() throws IOException {
        out = spec.commandLine().getOut();
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new FileNotFoundException("File doesn't exist or not readable: " + file);
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER);
                LogRecords records = new LogRecords(in, file.toString(), Files.size(file))) {
            if (!json) {
                out.println(
                        "ZooKeeper Transactional Log File with dbid "
                                + records.writer()
                                + " txnlog format version "
                                + records.version());
            }
            if (chop && zxid != null) {
                return chop(records, parse(zxid));
            }
            return recover && !dump ? recover(records) : dump(records);
        } catch (StorageException | MarshallingException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private long parse(String number) {
        try {
            return Long.decode(number);
        } catch (NumberFormatException e) {
            throw new ParameterException(
                    spec.commandLine(), "--zxid: '" + number + "' is no number", e);
        }
    }

    private int dump(LogRecords records) throws IOException {
        long count = 0;
        while (records.next()) {
            count++;
            LoggedTxn txn = read(records);
            boolean intact = records.isIntact();
            if (json) {
                out.println(TxnText.json(txn, intact));
                continue;
            }
            if (!intact) {
                out.println("CRC ERROR - " + text.line(txn));
            }
            out.println(text.line(txn));
        }
        if (!json) {
            end(count);
        }
        return 0;
    }

    private static LoggedTxn read(LogRecords records) {
        return LoggedTxn.read(new JuteReader(records.payload()));
    }

    private void end(long count) {
        out.println("EOF reached after " + count + " txns.");
    }

    private int recover(LogRecords records) throws IOException {
        Path fixed = file.resolveSibling(file.getFileName() + ".fixed");
        if (Files.exists(fixed) || !Files.isWritable(fixed.toAbsolutePath().getParent())) {
            throw new IOException("Recovery file " + fixed + " already exists or not writable");
        }
        BufferedReader in =
                new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
        Map<Long, byte[]> checksums = new LinkedHashMap<>();
        long count = 0;
        while (records.next()) {
            count++;
            boolean intact = records.isIntact();
            if (intact && !verbose) {
                continue;
            }
            String line = text.line(read(records));
            if (intact) {
                out.println(line);
            } else if (yes) {
                out.println("CRC FIXED - " + line);
                checksums.put(records.position(), records.rightChecksum());
            } else {
                out.println("CRC ERROR - " + line);
                switch (answer(in, out)) {
                    case 'y' -> checksums.put(records.position(), records.rightChecksum());
                    case 'a' -> {
                        out.println("Recovery aborted.");
                        return 1;
                    }
                    default -> {}
                }
            }
        }
        end(count);
        Files.copy(file, fixed);
        try (RandomAccessFile copy = new RandomAccessFile(fixed.toFile(), "rw")) {
            for (Map.Entry<Long, byte[]> each : checksums.entrySet()) {
                copy.seek(each.getKey());
                copy.write(each.getValue());
            }
        }
        out.println(
                "Recovery file "
                        + fixed
                        + " has been written with "
                        + checksums.size()
                        + " fixed CRC error(s)");
        return 0;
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

    private int chop(LogRecords records, long last) throws IOException {
        Path chopped = file.resolveSibling(file.getFileName() + ".chopped" + last);
        long count = 0;
        boolean found = false;
        OutputStream created = Files.newOutputStream(chopped, StandardOpenOption.CREATE_NEW);
        try (OutputStream copy = new BufferedOutputStream(created, BUFFER)) {
            LogRecords.begin(copy);
            while (!found && records.next()) {
                records.copyTo(copy);
                count++;
                found = read(records).zxid() == last;
            }
        } finally {
            if (!found) {
                Files.deleteIfExists(chopped);
            }
        }
        if (!found) {
            throw new IOException(file + " has no transaction 0x" + Long.toHexString(last));
        }
        out.println("Chopping at " + last + " new log has " + count + " records");
        return 0;
    }
}
