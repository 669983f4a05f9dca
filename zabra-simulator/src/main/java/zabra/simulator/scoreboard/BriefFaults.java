package zabra.simulator.scoreboard;

import java.util.List;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Dice;

/** Up to three different faults of a few seconds, mostly at the leader. */
final class BriefFaults {
    private BriefFaults() {}

    static void cause(Stage stage, boolean spareVotersDown) {
        Dice plan = stage.plan();
        if (spareVotersDown) {
            stage.spareVoters().forEach(voter -> stage.harm(Harm.KILL, voter));
            stage.pass(500);
        }
        stage.meter().beginOutages();
        for (int left = plan.between(1, 3); left > 0; left--) {
            Machine server =
                    plan.between(1, 10) <= 6
                            ? stage.presentLeader().orElse(stage.leader())
                            : stage.followers().getLast();
            long millis = plan.oneIn(2) ? plan.between(300L, 2_000L) : plan.between(2_000L, 7_000L);
            BriefFault fault = plan.pick(List.of(BriefFault.values()));
            stage.tell(Stage.words(fault) + " for " + millis + " ms at", server);
            fault.cause(stage, server, millis);
            stage.pass(plan.between(500L, 2_000L));
        }
    }
}
