package zabra.interop.baddays;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * What the clients of one product saw in one cell.
 *
 * @param error why the cell could not be run; empty if it ran
 * @param recovered whether all servers and clients worked again after the harm
 * @param refusedSessions how many sessions expired when they moved to the recovered server
 * @param course null unless the fault recurred
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Outcome(
        String error, boolean recovered, int refusedSessions, List<Server> servers, Course course) {
    /** What one client saw. */
    record Seen(long gapMillis, int disconnections, int lostLatches, int expiredSessions) {}

    /** The two clients that began on one server, and that server's role before the harm. */
    record Server(int id, String role, boolean harmed, Seen reader, Seen writer) {}

    Outcome(String error, boolean recovered, int refusedSessions, List<Server> servers) {
        this(error, recovered, refusedSessions, servers, null);
    }

    static Outcome failed(Throwable cause) {
        return new Outcome(cause.toString(), false, 0, List.of());
    }

    boolean ran() {
        return error.isEmpty();
    }
}
