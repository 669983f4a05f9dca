package zabra.tools.subtree;

import java.io.IOException;
import java.util.Locale;
import zabra.server.export.Node;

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
        SET_DATA("overwrite the data"),
        SET_ACL("overwrite the ACL"),
        DELETE("delete"),
        RAISE_SEQUENCE("raise the sequence number"),
        CLOSE_ACL("set a read-only ACL after the children"),
        KEEP_SEQUENCE("give out sequence numbers again (see --sequences-max)"),
        KEEP_CHANGED("keep other data or ACL (see --overwrite)"),
        KEEP_ADDED("keep an added znode (see --delete)"),
        KEEP_DELETED("leave deleted, because another session has deleted it or its parent since"),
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
            return this == SET_DATA || this == SET_ACL || this == DELETE;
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
}
