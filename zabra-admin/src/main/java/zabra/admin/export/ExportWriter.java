package zabra.admin.export;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import zabra.json.JsonObject;

/** Makes the lines of one export, as {@code docs/formats.md} describes them. Not thread-safe. */
public final class ExportWriter {
    public static final String FORMAT = "zabra-export";
    public static final int VERSION = 1;

    private final JsonObject header;
    private final CRC32C checksum = new CRC32C();
    private long znodes;
    private long revisions;

    private ExportWriter(String root, String originField, Object origin) {
        header =
                new JsonObject()
                        .put("format", FORMAT)
                        .put("version", VERSION)
                        .put("root", root)
                        .put(originField, origin);
    }

    public static ExportWriter ofEnsemble(String root, String servers) {
        return new ExportWriter(root, "servers", servers);
    }

    public static ExportWriter ofPast(String root, JsonObject moment) {
        return new ExportWriter(root, "moment", moment);
    }

    /** The first line, without its line break. */
    public String header() {
        return header.toString();
    }

    /** Returns the line of the next znode. The header comes with the first znode. */
    public byte[] add(Node node) {
        revisions = node.revision().hash(revisions, node.path());
        return encode((znodes++ == 0 ? header + "\n" : "") + NodeJson.write(node));
    }

    /**
     * Returns the last line, without which a reader refuses the export.
     *
     * @param instant whether the subtree was exactly like this at one instant
     */
    public byte[] end(boolean instant) {
        return encode(
                new JsonObject()
                        .put("end", true)
                        .put("znodes", znodes)
                        .put("instant", instant)
                        .put("crc32c", checksum())
                        .toString());
    }

    public long znodes() {
        return znodes;
    }

    /** The CRC-32C of the lines so far. */
    public long checksum() {
        return checksum.getValue();
    }

    /**
     * The {@link Node.Revision#hash} of the znodes so far. If a second pass finds the same hash,
     * all znodes were as exported between the passes.
     */
    public long revisions() {
        return revisions;
    }

    private byte[] encode(String text) {
        byte[] bytes = (text + "\n").getBytes(StandardCharsets.UTF_8);
        checksum.update(bytes);
        return bytes;
    }
}
