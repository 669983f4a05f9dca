package zabra.admin.reports;

import java.util.List;
import java.util.Optional;
import zabra.peer.access.UseRecord;

/**
 * The reports below {@link #PATH}. The components are the fields of the JSON. Times are
 * milliseconds since 1970.
 */
public interface AccessReports {
    /** Relative to {@code /zookeeper/zabra}. */
    String PATH = "/access";

    /** A time in which a server has recorded nothing. */
    record Gap(long from, long to, String reason) {
        /** The server stopped cleanly, so the gap hides uses only if ZooKeeper ran meanwhile. */
        public static final String STOPPED = "stopped";

        public static final String CRASHED = "crashed";
        public static final String NO_RECORD = "no record";
    }

    /**
     * The report {@code /state} of one server.
     *
     * @param zxid of the last change of the rules that the server has applied; -1 for none
     * @param revertsInMillis -1 without a trial
     * @param reverted when the last trial was reverted; 0 if this process has not seen that
     * @param connected the servers that serve clients under this leader, and the leader of a
     *     learner
     */
    record State(
            long zxid,
            String problem,
            long revertsInMillis,
            long reverted,
            List<Long> connected,
            List<Gap> gaps) {}

    /**
     * One server in the report {@code /members}.
     *
     * @param silence why the server has given no state; empty if it has
     */
    record Member(long server, String silence, State state) {
        public boolean hasAnswered() {
            return silence.isEmpty();
        }
    }

    /** The report {@code /members}. It also has the servers that follow without being members. */
    record Members(List<Member> members) {}

    /** The report {@code /rules}. A text is empty if there are no such rules. */
    record Texts(long watchedSince, String enforced, String rehearsed) {}

    /**
     * The report {@code /uses}.
     *
     * @param connected the clients with a session now, and their watches and ephemerals, also if
     *     the server does not watch
     * @param operators whom the root's ACL admits to the admin server's commands, except
     *     administrators
     */
    record Uses(
            List<UseRecord.Client> clients,
            List<UseRecord.Client> connected,
            List<String> operators) {}

    /**
     * The report {@code /children}.
     *
     * @param more the number of children that the list lacks
     */
    record Children(List<Child> children, long more) {}

    /** {@code znodes} counts the child, too. The children of a very wide znode have no details. */
    record Child(String name, long znodes, Optional<Details> details) {}

    /** When a znode was created, and the length of its data. */
    record Details(String czxid, long time, int bytes, boolean ephemeral) {}
}
