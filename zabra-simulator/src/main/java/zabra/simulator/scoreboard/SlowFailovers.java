package zabra.simulator.scoreboard;

import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;

/** The leader is killed while all links or all disks are slow, so that no haste can help. */
final class SlowFailovers {
    /** Even without a failover, a write takes several seconds here. */
    private static final long USUAL_GAP_MILLIS = 5_000;

    private SlowFailovers() {}

    static void links(Stage stage) {
        long millis = stage.plan().between(100L, 1_500L);
        stage.tell("a delay of " + millis + " ms");
        for (Machine from : stage.servers()) {
            for (Machine to : Ensembles.without(stage.servers(), from)) {
                stage.network().delayPort(from.name(), Ensembles.electionPort(to), millis * 1_000);
                stage.network().delayPort(from.name(), Ensembles.quorumPort(to), millis * 1_000);
            }
        }
        killLeader(stage);
    }

    static void disks(Stage stage) {
        long millis = stage.plan().between(300L, 2_000L);
        stage.tell("syncs of " + millis + " ms");
        stage.servers().forEach(server -> server.delaySyncs(millis * 1_000));
        killLeader(stage);
    }

    private static void killLeader(Stage stage) {
        stage.meter().setUsualGap(USUAL_GAP_MILLIS);
        stage.pass(stage.plan().between(0L, 3_000L));
        stage.harm(Harm.KILL, stage.leader());
        stage.meter().beginOutages();
        stage.passUntil(() -> stage.presentLeader().isPresent(), Incident.WINDOW_MILLIS);
    }
}
