package zabra.tools.check;

import java.util.List;
import java.util.Optional;
import zabra.admin.findings.Finding;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.server.config.ServerConfig;
import zabra.server.data.OwnerProcess;
import zabra.server.serving.start.NeededPort;
import zabra.server.serving.start.ProcessFlags;

/**
 * Checks that the server may open its ports, and that no other process has one. It binds them
 * without listening, so it disturbs no server.
 */
final class PortCheck {

    private PortCheck() {}

    /**
     * @param starting whether the server may be opening its ports now
     */
    static void check(
            ServerConfig config,
            Optional<OwnerProcess> occupant,
            boolean starting,
            CheckReport report) {
        boolean hasServersRights =
                occupant.filter(OwnerProcess::opensPortsLikeThisProcess).isPresent();
        for (NeededPort port : NeededPort.of(config)) {
            boolean inUseByServer =
                    occupant.filter(server ->
                                    !server.isZooKeeper()
                                            || !List.of(NeededPort.HEALTH, NeededPort.CONSOLE)
                                                    .contains(port.name()))
                            .isPresent();
            // The server may be binding its ports, and this bind must not get in its way.
            if (!starting && port.isOnThisMachine()) {
                port.bindError()
                        .filter(why ->
                                !inUseByServer || (hasServersRights && NeededPort.isForbidden(why)))
                        .ifPresent(why -> report.add(taken(port, why)));
            }
        }
        occupant.filter(_ -> !starting).ifPresent(server -> checkJmx(server, report));
    }

    /**
     * A JVM ends at once if its JMX port is taken. The running server may hold that port, and the
     * check can tell only if it sees the open files of that server.
     */
    private static void checkJmx(OwnerProcess server, CheckReport report) {
        for (NeededPort port : ProcessFlags.jmxPorts()) {
            String number = Integer.toString(port.address().getPort());
            boolean mayBeOwn =
                    server.writtenFiles().isEmpty()
                            || server.properties().containsValue(number)
                            || OwnerProcess.listeningOn(port.address().getPort())
                                    .filter(holder -> holder.pid() == server.pid())
                                    .isPresent();
            if (!mayBeOwn) {
                port.bindError().ifPresent(why -> report.add(takenJmx(port, why)));
            }
        }
    }

    private static Finding takenJmx(NeededPort port, String why) {
        return FindingKind.PORT_TAKEN
                .found(taken(port, why).text(), "Choose another port for JMX.")
                .as(Severity.BLOCKER);
    }

    private static Finding taken(NeededPort port, String why) {
        String failure = port + " cannot be opened: " + why + ".";
        if (NeededPort.isForbidden(why)) {
            return FindingKind.PORT_TAKEN.found(failure, NeededPort.IF_FORBIDDEN + ".");
        }
        return FindingKind.PORT_TAKEN.found(
                failure
                        + " "
                        + OwnerProcess.listeningOn(port.address().getPort())
                                .map(holder -> holder + " has the port.")
                                .orElse("This user cannot see which process has the port."));
    }
}
