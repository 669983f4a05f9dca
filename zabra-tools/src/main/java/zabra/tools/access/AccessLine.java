package zabra.tools.access;

import java.util.List;
import zabra.server.data.history.ShellLine;

/**
 * Writes the commands that {@code zabra access} suggests, so that the user can paste them.
 *
 * @param server the arguments with which the user has named the server and the login
 */
public record AccessLine(List<String> server) {
    /** The command that shows the rules' state, the record and the refusals. */
    public String show() {
        return new ShellLine("access").add(server.toArray()).toString();
    }

    public String of(String action) {
        return new ShellLine("access").add(action).add(server.toArray()).toString();
    }
}
