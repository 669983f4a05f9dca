package zabra.tools.subtree;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;
import zabra.json.JsonReader;
import zabra.protocol.Paths;
import zabra.tools.text.TreeOrder;

/**
 * Reads an export, and checks each line. The file is known to be complete only when {@link #next}
 * has returned null.
 */
final class ExportReader implements Nodes, Closeable {
    static final String FORMAT = "zabra-export";
    static final int VERSION = 1;

    private final Path file;
    private final BufferedReader in;
    private final CRC32C checksum = new CRC32C();
    private final Map<?, ?> header;
    private final String root;
    private String previous;
    private long line;
    private boolean instant;

    ExportReader(Path file) throws IOException {
        this.file = file;
        in = Files.newBufferedReader(file);
        try {
            header = readLine();
            if (!FORMAT.equals(header.get("format"))
                    || !(header.get("root") instanceof String path)) {
                throw invalid("this is not an export");
            }
            if (!Objects.equals(header.get("version"), VERSION)) {
                throw invalid(
                        "this Zabra cannot read version "
                                + header.get("version")
                                + " of the format");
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

    /** Whether the export is of one instant. Known at the end. */
    boolean isInstant() {
        return instant;
    }

    @Override
    public Node next() throws IOException {
        long before = checksum.getValue();
        Map<?, ?> json = readLine();
        try {
            if (json.containsKey("end")) {
                checkEnd(json, before);
                return null;
            }
            Node node = NodeJson.read(json);
            checkPath(node.path());
            return node;
        } catch (IllegalArgumentException e) {
            throw invalid(e.getMessage());
        }
    }

    private void checkPath(String path) throws IOException {
        if (!Paths.isValid(path) || Node.isSystem(path) || !Paths.isIn(path, root)) {
            throw invalid("the path is invalid, or outside " + root);
        }
        boolean follows =
                previous == null
                        ? path.equals(root)
                        : TreeOrder.compare(previous, path) < 0
                                && Paths.isIn(previous, Paths.parent(path));
        if (!follows) {
            throw invalid(path + " is out of order, or its parent is missing");
        }
        previous = path;
    }

    private void checkEnd(Map<?, ?> json, long expected) throws IOException {
        if (previous == null || NodeJson.number(json, "znodes") != line - 2) {
            throw invalid("the number of znodes is wrong");
        }
        if (!"edited".equals(json.get("crc32c")) && NodeJson.number(json, "crc32c") != expected) {
            throw invalid("the checksum is wrong");
        }
        if (in.readLine() != null) {
            throw invalid("text follows the last line");
        }
        instant = Boolean.TRUE.equals(json.get("instant"));
    }

    private Map<?, ?> readLine() throws IOException {
        line++;
        Object json;
        String text;
        try {
            text = in.readLine();
            json = text == null ? null : JsonReader.read(text);
        } catch (CharacterCodingException e) {
            throw invalid("the text is not UTF-8");
        } catch (IOException e) {
            throw invalid(
                    (line == 1 ? "this is not an export: " : "the export is cut or damaged: ")
                            + e.getMessage());
        }
        if (!(json instanceof Map<?, ?> fields)) {
            throw invalid(
                    text == null ? "the end of the export is missing" : "expected a JSON object");
        }
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        checksum.update('\n');
        return fields;
    }

    private IOException invalid(String what) {
        return new IOException(file + ": line " + line + ": " + what);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
