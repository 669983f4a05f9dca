package zabra.tools.script;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import zabra.client.Znode;

/** What a watch has to report. */
public sealed interface WatchLine {
    /** What has happened to a znode. */
    enum Event {
        EXISTS,
        CREATED,
        CHANGED,
        DELETED;

        /** The name in the output. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The new state of a znode.
     *
     * @param znode null if it is deleted
     * @param skipped how many earlier changes of this znode have no line
     */
    record Change(Event event, String path, @Nullable Znode znode, long skipped)
            implements WatchLine {}

    /** The first load is complete, so each later change gets a line. */
    record Ready() implements WatchLine {}

    /** The client looks for a server. A {@link Gap} follows when it has found one. */
    record Disconnected(String reason) implements WatchLine {}

    /** The changes of this znode get no line until its ACL opens. */
    record Unreadable(String path) implements WatchLine {}

    /** Changes may have got no line. The next lines report each znode that differs now. */
    record Gap(String reason) implements WatchLine {}
}
