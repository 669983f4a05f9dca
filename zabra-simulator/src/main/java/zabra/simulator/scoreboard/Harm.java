package zabra.simulator.scoreboard;

import java.util.List;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Network;
import zabra.simulator.world.Socket;

/** A fault of one server that does not end by itself. */
enum Harm {
    KILL,
    RESTART,
    POWER_OFF,
    /** The machine starts again, and its old connections look open at the other ends. */
    REBOOT,
    FREEZE,
    ISOLATE,
    CUT_FROM,
    CUT_TO,
    HANG_LOG,
    HANG_DISKS,
    HANG_REPLICA,
    BLOCK_QUORUM_PORT,
    /** A firewall forgets the open links, and lets new ones pass. */
    DEAD_LINKS,
    DEAD_ELECTION_CONNECTIONS;

    /** The faults that may hit a server at any moment. */
    static final List<Harm> ANY =
            List.of(
                    KILL,
                    POWER_OFF,
                    FREEZE,
                    ISOLATE,
                    CUT_FROM,
                    CUT_TO,
                    HANG_LOG,
                    HANG_DISKS,
                    HANG_REPLICA,
                    BLOCK_QUORUM_PORT,
                    DEAD_LINKS);

    private static final long FOR_EVER_MICROS = 3_600_000_000L;

    void cause(Stage stage, Machine server) {
        Network network = stage.network();
        List<Machine> others = Ensembles.without(stage.servers(), server);
        switch (this) {
            case KILL -> server.kill();
            case RESTART -> {
                server.kill();
                server.start();
            }
            case POWER_OFF -> {
                stage.isolate(server);
                server.kill();
            }
            case REBOOT -> {
                swallow(network, server, "");
                RESTART.cause(stage, server);
            }
            case FREEZE -> server.pause(FOR_EVER_MICROS);
            case ISOLATE -> stage.isolate(server);
            case CUT_FROM -> others.forEach(other -> network.cut(server.name(), other.name()));
            case CUT_TO -> others.forEach(other -> network.cut(other.name(), server.name()));
            case HANG_LOG -> server.hangDisk(FOR_EVER_MICROS);
            case HANG_DISKS -> {
                server.hangDisk(FOR_EVER_MICROS);
                server.hangDataDisk(FOR_EVER_MICROS);
            }
            case HANG_REPLICA -> server.occupyReplica(FOR_EVER_MICROS);
            case BLOCK_QUORUM_PORT ->
                    others.forEach(
                            other -> network.blockPort(other.name(), Ensembles.quorumPort(server)));
            case DEAD_LINKS -> swallow(network, server, ":" + Ensembles.QUORUM_PORT);
            case DEAD_ELECTION_CONNECTIONS ->
                    swallow(network, server, ":" + Ensembles.ELECTION_PORT);
        }
    }

    private static void swallow(Network network, Machine server, String port) {
        network.sockets().stream()
                .filter(each -> each.owner().host().equals(server.name()))
                .filter(each ->
                        each.remoteHost().startsWith("s") && each.connection().contains(port))
                .forEach(Socket::swallow);
    }
}
