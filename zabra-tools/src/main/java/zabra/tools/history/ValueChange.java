package zabra.tools.history;

import java.util.ArrayList;
import java.util.List;
import zabra.json.JsonObject;
import zabra.server.data.history.Change;
import zabra.server.telemetry.audit.SessionRecord;
import zabra.tools.files.ZnodeValue;

/**
 * A change of a znode, with the data or the ACL that it has replaced.
 *
 * @param before null for a create, and if the files do not have the value
 * @param after null for a delete
 */
public record ValueChange(Change change, ZnodeValue before, ZnodeValue after) {
    /** The line of the change, and below it the old and the new lines of the value. */
    public String text(List<SessionRecord> clients) {
        List<String> lines = new ArrayList<>(List.of(new ChangeText(change, clients).line()));
        if (before == null && change.kind() != Change.Kind.CREATE) {
            lines.add("  These files do not have the old value. A backup may have it.");
        }
        if (before != null || after != null) {
            List<String> difference =
                    switch (change.kind()) {
                        case SET, RECONFIG ->
                                ZnodeValue.dataDifference(change.path(), before, after);
                        case ACL -> ZnodeValue.aclDifference(before, after);
                        default -> ZnodeValue.difference(change.path(), before, after);
                    };
            lines.addAll(
                    difference.isEmpty()
                            ? List.of("  The value is the same as before.")
                            : difference);
        }
        return String.join("\n", lines);
    }

    public JsonObject json(List<SessionRecord> clients) {
        JsonObject json = new ChangeText(change, clients).json();
        return before == null ? json : json.put("before", before.json(change.path()));
    }
}
