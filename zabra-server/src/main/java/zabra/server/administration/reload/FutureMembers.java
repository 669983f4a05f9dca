package zabra.server.administration.reload;

import java.util.List;
import java.util.stream.Stream;
import zabra.admin.reports.KeyChange;
import zabra.consensus.quorum.Member;
import zabra.server.config.ServerConfig;
import zabra.server.serving.ensemble.JoinSettings;
import zabra.server.serving.start.StartInputs;

/**
 * The servers that an operator adds without reconfiguration. A new server must follow before the
 * others restart with its line. So with {@code member.admit=listed}, a reload admits that server.
 */
final class FutureMembers {
    private FutureMembers() {}

    /** The servers that the file names, and that the running server would refuse. */
    static List<Member> in(ServerConfig file, ServerConfig running) {
        return LinkModes.of(running).listedOnly()
                ? JoinSettings.futureMembers(file, running)
                : List.of();
    }

    static List<KeyChange> changes(StartInputs before, StartInputs after) {
        return Stream.concat(
                        added(before, after).map(server -> "the admission of " + name(server)),
                        added(after, before)
                                .filter(_ -> LinkModes.of(after.config()).listedOnly())
                                .map(server -> "the end of the admission of " + name(server)))
                .map(KeyChange::applied)
                .toList();
    }

    static List<String> risks(StartInputs before, StartInputs after) {
        return added(before, after)
                .map(server -> "The new " + name(server) + " will be able to copy the tree.")
                .toList();
    }

    private static Stream<Member> added(StartInputs before, StartInputs after) {
        return after.futureMembers().stream()
                .filter(server -> !before.futureMembers().contains(server));
    }

    private static String name(Member server) {
        return "server "
                + server.sid()
                + " at "
                + String.join(
                        " and ", server.endpoints().stream().map(Member.Endpoint::host).toList());
    }
}
