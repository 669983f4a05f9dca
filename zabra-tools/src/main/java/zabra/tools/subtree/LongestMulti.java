package zabra.tools.subtree;

import zabra.admin.export.Node;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;

/** Finds about the longest multi in which a {@link StepWriter} would send data. */
final class LongestMulti {
    private int operations;
    private long estimate;
    private long present;
    private long bytes;
    private String path;

    /** Takes a step that creates a znode or sets its data. */
    void add(Step step) {
        Node node = step.wanted();
        long more = StepWriter.size(node) + StepWriter.size(node.path());
        if (StepWriter.isFull(operations, estimate + more)) {
            operations = 0;
            estimate = 0;
            present = 0;
        }
        operations++;
        estimate += more;
        JuteWriter acl = new JuteWriter();
        if (step.action() == Step.Action.CREATE) {
            Acl.writeList(acl, node.acl());
        }
        present += JuteWriter.utf8Length(node.path()) + acl.position();
        present += node.data() == null ? 0 : node.data().length();
        if (present > bytes) {
            bytes = present;
            path = node.path();
        }
    }

    /** The bytes of the paths, the data and the ACLs in that multi. */
    long bytes() {
        return bytes;
    }

    /** The last znode of that multi; null before the first step. */
    String path() {
        return path;
    }
}
