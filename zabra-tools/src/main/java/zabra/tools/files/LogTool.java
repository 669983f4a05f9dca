package zabra.tools.files;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import zabra.json.JsonObject;
import zabra.protocol.JuteReader;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.DurableFiles;
import zabra.storage.FileAccess;
import zabra.storage.FileSystemDisk;
import zabra.storage.LogRecords;

/**
 * Reads one file of the transaction log once, to print it or to write a repaired or shorter copy.
 * The output is that of ZooKeeper's zkTxnLogToolkit.sh.
 */
public final class LogTool implements AutoCloseable {
    private static final int BUFFER = 1 << 16;

    private final Path file;
    private final PrintWriter out;
    private final TxnText text;
    private final LogRecords records;
    private final JsonObject written = new JsonObject();

    /** Asks the user whether to repair a record. */
    public interface Confirmation {
        /** Returns y (yes), n (no) or a (abort). */
        char ask() throws IOException;
    }

    /** Opens the file. {@code escape} is applied to printed data and ACLs. */
    public LogTool(Path file, PrintWriter out, UnaryOperator<String> escape) throws IOException {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new FileNotFoundException("File doesn't exist or not readable: " + file);
        }
        this.file = file;
        this.out = out;
        text = new TxnText(escape);
        InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER);
        try {
            records = new LogRecords(in, file.toString(), Files.size(file));
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    public void printHeader() {
        out.printf(
                "ZooKeeper Transactional Log File with dbid %s txnlog format version %s%n",
                records.writer(), records.version());
    }

    /** Prints every transaction. */
    public void dump(boolean json) throws IOException {
        long count = 0;
        while (records.next()) {
            count++;
            LoggedTxn txn = read();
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
        checkEnd();
        if (!json) {
            end(count);
        }
    }

    private void checkEnd() throws IOException {
        if (Files.isRegularFile(file)) {
            Path real = file.toRealPath();
            records.checkEnd(
                    FileSystemDisk.forReading(real.getParent()), real.getFileName().toString());
        }
    }

    private LoggedTxn read() {
        return LoggedTxn.read(new JuteReader(records.payload()));
    }

    private void end(long count) {
        out.println("EOF reached after " + count + " txns.");
    }

    /**
     * Writes a copy with correct checksums. Returns false if the user aborts.
     *
     * @param confirmation null to repair every record
     */
    public boolean recover(boolean verbose, Confirmation confirmation) throws IOException {
        Path fixed = file.resolveSibling(file.getFileName() + ".fixed");
        if (Files.exists(fixed) || !Files.isWritable(fixed.toAbsolutePath().getParent())) {
            throw new IOException("Recovery file " + fixed + " already exists or not writable");
        }

        Map<Long, byte[]> checksums = new LinkedHashMap<>();
        long count = 0;
        while (records.next()) {
            count++;
            boolean intact = records.isIntact();
            if (intact && !verbose) {
                continue;
            }
            String line = text.line(read());
            if (intact) {
                out.println(line);
            } else if (confirmation == null) {
                out.println("CRC FIXED - " + line);
                checksums.put(records.position(), records.rightChecksum());
            } else {
                out.println("CRC ERROR - " + line);
                switch (confirmation.ask()) {
                    case 'y' -> checksums.put(records.position(), records.rightChecksum());
                    case 'a' -> {
                        out.println("Recovery aborted.");
                        return false;
                    }
                    default -> {}
                }
            }
        }
        end(count);
        try (OutputStream copy = Files.newOutputStream(FileAccess.createClosedFile(fixed))) {
            Files.copy(file, copy);
        }
        try (RandomAccessFile copy = new RandomAccessFile(fixed.toFile(), "rw")) {
            for (Map.Entry<Long, byte[]> each : checksums.entrySet()) {
                copy.seek(each.getKey());
                copy.write(each.getValue());
            }
        }
        DurableFiles.sync(fixed);
        written.put("file", fixed).put("transactions", count).put("fixed", checksums.size());
        out.println(
                "Recovery file "
                        + fixed
                        + " has been written with "
                        + checksums.size()
                        + " fixed CRC error(s)");
        checkEnd();
        return true;
    }

    /** Writes a copy that ends with the zxid {@code last}. */
    public void chop(long last) throws IOException {
        Path chopped = file.resolveSibling(file.getFileName() + ".chopped" + last);
        long count = 0;
        boolean found = false;
        OutputStream created = Files.newOutputStream(FileAccess.createClosedFile(chopped));
        try (OutputStream copy = new BufferedOutputStream(created, BUFFER)) {
            LogRecords.begin(copy);
            while (!found && records.next()) {
                records.copyTo(copy);
                count++;
                found = read().zxid() == last;
            }
        } finally {
            if (!found) {
                Files.deleteIfExists(chopped);
            }
        }
        if (!found) {
            checkEnd();
            throw new IOException(file + " has no transaction 0x" + Long.toHexString(last));
        }
        DurableFiles.sync(chopped);
        written.put("file", chopped).put("transactions", count);
        out.println("Chopping at " + last + " new log has " + count + " records");
    }

    /** Describes the copy that {@link #recover} or {@link #chop} has written. */
    public JsonObject copyJson() {
        return written;
    }

    @Override
    public void close() throws IOException {
        records.close();
    }
}
