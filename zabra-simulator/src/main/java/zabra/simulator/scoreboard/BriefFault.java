package zabra.simulator.scoreboard;

import java.util.List;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Socket;

/** A fault of one server that ends by itself. Its clients still count as bystanders. */
enum BriefFault {
    PAUSE,
    BUSY,
    DISKS,
    CUT,
    /** Data fills its links, and the election connections stay fast. */
    LAG;

    /** Returns when the fault has ended. */
    void cause(Stage stage, Machine server, long millis) {
        long micros = millis * 1_000;
        List<Socket> links =
                stage.network().sockets().stream()
                        .filter(each -> each.connection().contains(":" + Ensembles.QUORUM_PORT))
                        .filter(each -> each.connection().contains(server.name()))
                        .toList();
        switch (this) {
            case PAUSE -> server.pause(micros);
            case BUSY -> server.occupyReplica(micros);
            case DISKS -> {
                server.hangDisk(micros);
                server.hangDataDisk(micros);
            }
            case CUT -> stage.isolate(server);
            case LAG -> links.forEach(each -> each.delayBy(micros));
        }
        stage.pass(millis);
        if (this == LAG) {
            links.forEach(each -> each.delayBy(0));
        } else if (this == CUT) {
            stage.reconnect(server, stage.servers());
        }
    }

    /** For how long a fault of that length may stop a link. TCP can double the length of a cut. */
    long effectMillis(long millis) {
        return this == CUT ? 2 * millis : millis;
    }
}
