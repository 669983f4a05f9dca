package zabra.tools.subtree;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.CRC32C;
import zabra.admin.export.ExportWriter;
import zabra.admin.export.Node;
import zabra.admin.export.NodeJson;
import zabra.json.EditedLines;
import zabra.json.JsonReader;
import zabra.protocol.Paths;

/**
 * Reads an export, and checks each line. The file is known to be complete only when {@link #next}
 * has returned null. The znodes come in the order of the file, which a person may have changed.
 */
final class ExportReader implements Nodes, Closeable {
    private static final String NO_EXPORT = "this is not an export";
    private static final String EDITED = "\"crc32c\":\"edited\"";

    private final String name;
    private final EditedLines in;
    private final CRC32C checksum = new CRC32C();
    private final Map<?, ?> header;
    private final String root;
    private long znodes;
    private boolean instant;

    ExportReader(Path file) throws IOException {
        this(file, file.toString());
    }

    /** An export has secrets, so one that root has written is closed to the server's user. */
    static void checkReadable(Path file) throws IOException {
        if (Files.exists(file) && !Files.isReadable(file)) {
            throw new IOException(
                    "%s: permission denied. The file belongs to %s. Run the command as that user, or change the owner with chown"
                            .formatted(file, Files.getOwner(file).getName()));
        }
    }

    /** {@code name} stands for the file in messages. */
    ExportReader(Path file, String name) throws IOException {
        this.name = name;
        checkReadable(file);
        in = EditedLines.open(file);
        try {
            header = readLine(NO_EXPORT + ", which has one JSON object on each line");
            if (!ExportWriter.FORMAT.equals(header.get("format"))
                    || !(header.get("root") instanceof String path)) {
                throw invalid(NO_EXPORT);
            }
            if (!(header.get("version") instanceof Integer version)) {
                throw invalid("the field version must be a whole number");
            }
            if (version != ExportWriter.VERSION) {
                throw invalid("this Zabra cannot read version " + version + " of the format");
            }
            root = path;
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    String root() {
        return root;
    }

    Map<?, ?> header() {
        return header;
    }

    /** The number of the last line that was read. */
    int line() {
        return in.number();
    }

    /** Whether the export is of one instant. Known at the end. */
    boolean isInstant() {
        return instant;
    }

    @Override
    public Node next() throws IOException {
        long before = checksum.getValue();
        Map<?, ?> json = readLine("the export is cut or damaged");
        try {
            if (json.containsKey("end")) {
                checkEnd(json, before);
                return null;
            }
            Node node = NodeJson.read(json);
            checkPath(node.path());
            znodes++;
            return node;
        } catch (IllegalArgumentException e) {
            throw invalid(e.getMessage());
        }
    }

    private void checkPath(String path) throws IOException {
        if (!Paths.isValid(path) || Node.isSystem(path) || !Paths.isIn(path, root)) {
            throw invalid("the path is invalid, or outside " + root);
        }
    }

    private void checkEnd(Map<?, ?> json, long expected) throws IOException {
        if (znodes == 0) {
            throw invalid("the export has no znode");
        }
        boolean edited = "edited".equals(json.get("crc32c"));
        long stated = NodeJson.number(json, "znodes", 0, Long.MAX_VALUE);
        if (stated != znodes) {
            throw invalid(
                    ("the number of znodes is wrong: this line says %s, but the export has %s. If"
                                    + " you have added or deleted lines, write \"znodes\":%s%s")
                            .formatted(stated, znodes, znodes, edited ? "" : " and " + EDITED));
        }
        if (!edited && !(json.get("crc32c") instanceof Number sum && sum.longValue() == expected)) {
            throw invalid("the checksum is wrong. If you have edited the export, write " + EDITED);
        }
        if (in.peek() != EditedLines.END) {
            throw invalid(
                    "text follows the last line. Put new znodes before the line with \"end\"");
        }
        instant = Boolean.TRUE.equals(json.get("instant"));
    }

    /** The checksum covers the line as it was written, whatever an editor has made of its ends. */
    private Map<?, ?> readLine(String otherwise) throws IOException {
        int first = in.peek();
        if (first == EditedLines.END) {
            throw new IOException(
                    name + (header == null ? " is empty" : ": the end of the export is missing"));
        }
        // A file of another kind may be one line that does not fit into the heap.
        if (first != '{') {
            throw invalid(otherwise);
        }
        String text = in.next().orElseThrow(() -> invalid(in.wrongEncoding()));
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        checksum.update('\n');
        try {
            return (Map<?, ?>) JsonReader.read(text);
        } catch (IOException e) {
            throw invalid(otherwise + ": " + e.getMessage());
        }
    }

    private IOException invalid(String what) {
        return new IOException(name + ": line " + in.number() + ": " + what);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
