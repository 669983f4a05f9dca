package zabra.tools.subtree;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import zabra.admin.export.Node;
import zabra.tools.files.ZnodeValue;

/**
 * One step that makes a live subtree like a wanted one, or a difference that stays.
 *
 * @param wanted null if the znode should not exist
 * @param live null if it does not exist
 * @param amount how far the sequence number rises, or the one that stays; 0 for other actions
 * @param optional whether it raises a sequence number that is already above all children
 */
public record Step(Action action, Node wanted, Node live, long amount, boolean optional) {
    Step(Action action, Node wanted, Node live, long amount) {
        this(action, wanted, live, amount, false);
    }

    /** What happens to the znode. */
    public enum Action {
        CREATE("create"),
        NARROW_ACL("narrow the ACL while the znode changes"),
        SET_DATA("overwrite the data"),
        SET_ACL("overwrite the ACL"),
        DELETE("delete"),
        RAISE_SEQUENCE("raise the sequence number"),
        CLOSE_ACL("set a read-only ACL after the children"),
        KEEP_SEQUENCE("give out sequence numbers again (see --sequences-max)"),
        KEEP_CHANGED("keep other data or ACL (see --overwrite)"),
        KEEP_ADDED("keep an added znode (see --delete)"),
        KEEP_DELETED("leave deleted, because another session has deleted it or its parent since"),
        KEEP_NEWER("leave deleted, because a newer znode has its name or that of its parent"),
        SKIP_LATER("skip the later value of a znode that was deleted twice"),
        KEEP_EPHEMERAL("leave to a running session"),
        SKIP_EPHEMERAL("skip an ephemeral");

        private final String text;

        Action(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        boolean destroys() {
            return this == NARROW_ACL || this == SET_DATA || this == SET_ACL || this == DELETE;
        }

        boolean writes() {
            return destroys() || this == CREATE || this == RAISE_SEQUENCE || this == CLOSE_ACL;
        }
    }

    /** Takes steps in the order in which they must be made. */
    public interface Visitor {
        void visit(Step step) throws IOException, InterruptedException;
    }

    String path() {
        return (wanted == null ? live : wanted).path();
    }

    /**
     * How the wanted data and ACL differ from the present ones, as far as this step concerns them.
     */
    List<String> values() {
        ZnodeValue present = Difference.valueOf(live);
        ZnodeValue next = Difference.valueOf(wanted);
        return switch (action) {
            case SET_DATA -> ZnodeValue.dataDifference(path(), present, next);
            case SET_ACL -> ZnodeValue.aclDifference(present, next);
            case CLOSE_ACL -> ZnodeValue.aclDifference(null, next);
            case CREATE, DELETE, KEEP_CHANGED, KEEP_NEWER, SKIP_LATER ->
                    ZnodeValue.difference(path(), present, next);
            case NARROW_ACL,
                    RAISE_SEQUENCE,
                    KEEP_SEQUENCE,
                    KEEP_ADDED,
                    KEEP_DELETED,
                    KEEP_EPHEMERAL,
                    SKIP_EPHEMERAL ->
                    List.of();
        };
    }
}
