package zabra.server.administration.reload;

import java.util.List;
import java.util.stream.Stream;
import zabra.admin.reports.KeyChange;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.serving.start.StartInputs;

/**
 * The servers that an operator adds without reconfiguration. A new server must follow before the
 * others restart with its line. So with {@code member.admit=listed}, a reload admits that server.
 */
final class FutureMembers {
    private FutureMembers() {}

    /** The servers that the file names, and that the running server would refuse. */
    static List<Member> in(ServerConfig file, ServerConfig running) {
        if (file.ensemble().isEmpty() || running.ensemble().isEmpty()) {
            return List.of();
        }
        EnsembleConfig own = running.ensemble().get();
        Membership lines = file.ensemble().get().membership();
        // Stored members have another version, and override the lines.
        if (!own.ports().listedOnly()
                || own.reconfiguration()
                || lines.version() != own.membership().version()) {
            return List.of();
        }
        return lines.members().values().stream()
                .filter(server -> !own.membership().members().containsKey(server.sid()))
                .toList();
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
