package zabra.tools.subtree;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import zabra.admin.export.Node;
import zabra.admin.export.NodeJson;
import zabra.json.JsonObject;
import zabra.protocol.Printable;
import zabra.tools.files.ZnodeValue;

/** A znode that differs between two moments. One side is null if it did not exist. */
public record Difference(Node before, Node after) {
    private static final int SHOWN_MAX = 60;

    /** Reports the differences in existence, data, ACL and kind. */
    public static void find(Nodes before, Nodes after, Consumer<Difference> found)
            throws IOException, InterruptedException {
        Nodes.join(
                before,
                after,
                (left, right) -> {
                    Difference pair = new Difference(left, right);
                    if (left == null || right == null || !pair.details().isEmpty()) {
                        found.accept(pair);
                    }
                });
    }

    private List<String> details() {
        List<String> details = new ArrayList<>();
        if (!before.hasDataOf(after)) {
            details.add("data " + shown(before) + " -> " + shown(after));
        }
        if (!before.hasAclOf(after)) {
            details.add("ACL");
        }
        if (hasOtherKind()) {
            details.add("kind");
        }
        return details;
    }

    private boolean hasOtherKind() {
        return before.kind() != after.kind() || before.ttlMillis() != after.ttlMillis();
    }

    private static String shown(Node node) {
        if (node.data() == null) {
            return "null";
        }
        String text = new String(node.bytes(), StandardCharsets.UTF_8);
        return text.length() > SHOWN_MAX || text.indexOf(0xFFFD) >= 0
                ? node.data().length() + " bytes"
                : "'" + text + "'";
    }

    public String text() {
        if (before == null) {
            return "+ " + after.path();
        }
        return after == null
                ? "- " + before.path()
                : Printable.line("~ " + after.path() + ": " + String.join(", ", details()));
    }

    /** The path, and below it the old and the new lines of the data and the ACL. */
    public String textWithValues() {
        List<String> lines = new ArrayList<>();
        lines.add(
                before == null || after == null
                        ? text()
                        : "~ " + path() + (hasOtherKind() ? ": kind" : ""));
        lines.addAll(ZnodeValue.difference(path(), valueOf(before), valueOf(after)));
        return String.join("\n", lines);
    }

    /**
     * Whether the first tree has a znode or a value that the second lacks. Ephemerals do not count.
     */
    public boolean isLoss() {
        return before != null && !before.isEphemeral();
    }

    /** Null for null. */
    static ZnodeValue valueOf(Node node) {
        return node == null ? null : new ZnodeValue(node.data(), node.acl());
    }

    private String path() {
        return (before == null ? after : before).path();
    }

    public JsonObject json() {
        return new JsonObject()
                .put("path", path())
                .put("before", before == null ? null : NodeJson.write(before))
                .put("after", after == null ? null : NodeJson.write(after));
    }
}
