package zabra.tools.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.server.config.ServerConfig;
import zabra.server.data.OwnerProcess;
import zabra.server.findings.FindingKind;
import zabra.server.start.NeededPort;

/**
 * Checks that a server can open its ports. It binds them without listening, so it disturbs no
 * server.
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
        List<NeededPort> earlier = new ArrayList<>();
        for (NeededPort port : NeededPort.of(config)) {
            earlier.stream()
                    .filter(port::overlaps)
                    .forEach(other ->
                            report.add(
                                    FindingKind.PORT_TWICE.found(
                                            port + " is also " + other + ".")));
            earlier.add(port);
            boolean inUseByServer =
                    starting
                            || occupant.filter(server ->
                                            !server.isZooKeeper()
                                                    || !List.of(
                                                                    NeededPort.HEALTH,
                                                                    NeededPort.CONSOLE)
                                                            .contains(port.name()))
                                    .isPresent();
            if (!port.isOnThisMachine()) {
                report.add(
                        FindingKind.PORT_ADDRESS.found(
                                port + " is not an address of this machine."));
            } else if (!inUseByServer) {
                port.bindError()
                        .ifPresent(why ->
                                report.add(
                                        FindingKind.PORT_TAKEN.found(
                                                port + " cannot be opened: " + why + ".")));
            }
        }
    }
}
