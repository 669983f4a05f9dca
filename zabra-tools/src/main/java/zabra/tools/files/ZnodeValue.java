package zabra.tools.files;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import zabra.admin.export.NodeJson;
import zabra.json.JsonObject;
import zabra.protocol.Acl;
import zabra.protocol.Slice;
import zabra.tools.text.LineDifference;

/**
 * The data and the ACL of a znode at one moment, for showing how they have changed.
 *
 * @param data null is different from empty
 * @param acl empty if it is unknown, or does not matter
 */
public record ZnodeValue(Slice data, List<Acl> acl) {
    private static final int BINARY_BYTES_MAX = 16;

    /** The indented lines that show a change. A side is null if the znode does not exist there. */
    public static List<String> difference(String path, ZnodeValue before, ZnodeValue after) {
        List<String> lines = new ArrayList<>(dataDifference(path, before, after));
        lines.addAll(aclDifference(before, after));
        return lines;
    }

    /** The same for the data alone. */
    public static List<String> dataDifference(String path, ZnodeValue before, ZnodeValue after) {
        if (before != null && after != null && Objects.equals(before.data, after.data)) {
            return List.of();
        }
        String sizes =
                Stream.of(before, after)
                        .filter(Objects::nonNull)
                        .map(ZnodeValue::size)
                        .collect(Collectors.joining(" -> "));
        return section(
                "data: " + sizes,
                LineDifference.of(dataLines(path, before), dataLines(path, after)));
    }

    /** The same for the ACL alone. */
    public static List<String> aclDifference(ZnodeValue before, ZnodeValue after) {
        List<String> lines = LineDifference.of(aclLines(before), aclLines(after));
        return lines.isEmpty() ? lines : section("ACL:", lines);
    }

    private static List<String> section(String title, List<String> lines) {
        return Stream.concat(Stream.of("  " + title), lines.stream().map(line -> "    " + line))
                .toList();
    }

    private String size() {
        return data == null ? "null" : data.length() + (data.length() == 1 ? " byte" : " bytes");
    }

    private static List<String> dataLines(String path, ZnodeValue value) {
        if (value == null || value.data == null || value.data.length() == 0) {
            return List.of();
        }
        byte[] bytes = DumpedData.shown(path, value.data.toByteArray());
        return NodeJson.asText(bytes)
                .filter(text -> text.indexOf(0) < 0)
                .map(text -> List.of(text.split("\n", -1)))
                .orElseGet(() -> List.of(binary(bytes)));
    }

    /** The checksum tells two values apart that begin alike. */
    private static String binary(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return "(binary: %s%s, CRC-32C %08x)"
                .formatted(
                        HexFormat.of()
                                .formatHex(bytes, 0, Math.min(bytes.length, BINARY_BYTES_MAX)),
                        bytes.length > BINARY_BYTES_MAX ? "..." : "",
                        checksum.getValue());
    }

    private static List<String> aclLines(ZnodeValue value) {
        return value == null
                ? List.of()
                : value.acl.stream().map(NodeJson::entry).sorted().toList();
    }

    /** The whole value, in the fields that a transaction has. */
    public JsonObject json(String path) {
        JsonObject json = new JsonObject();
        TxnText.data(json, path, data);
        if (!acl.isEmpty()) {
            NodeJson.putAcl(json, acl);
        }
        return json;
    }
}
