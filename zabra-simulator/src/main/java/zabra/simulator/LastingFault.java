package zabra.simulator;

import java.util.List;
import java.util.function.Consumer;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.WritesGoOn;
import zabra.simulator.world.Dice;

/**
 * In some seeds, one disk hangs or is full until every client has written several times. Other
 * servers restart meanwhile, so that the ensemble must also elect and synchronize around it.
 */
final class LastingFault {
    private static final int WRITES = 5;
    private static final long UNTIL_HEALED = 3_600_000_000L;

    private LastingFault() {}

    /**
     * @param awaitWrites runs until every client has written once more, or breaks the named rule
     */
    static void run(Dice dice, List<Machine> machines, Consumer<String> awaitWrites) {
        Machine any = dice.pick(machines);
        Machine victim = dice.oneIn(2) ? any : Nemesis.leaderOr(any, machines);
        List<Machine> others = machines.stream().filter(each -> each != victim).toList();
        if (!dice.oneIn(3) || !(victim.managesWithoutDataDisk() || manageAlone(others, victim))) {
            return;
        }
        switch (others.isEmpty() ? 0 : dice.between(0, 3)) {
            case 0, 1 -> victim.hangDataDisk(UNTIL_HEALED);
            case 2 -> victim.hangDisk(UNTIL_HEALED);
            default -> victim.fillDataDisk();
        }
        for (int i = 0; i < WRITES; i++) {
            if (!others.isEmpty() && dice.oneIn(3)) {
                Machine restarted = dice.pick(others);
                restarted.kill();
                restarted.start();
            }
            awaitWrites.accept(WritesGoOn.RULE);
        }
        victim.heal();
        victim.start();
    }

    /** If clients may change the members, they could make the victim necessary. */
    private static boolean manageAlone(List<Machine> others, Machine victim) {
        return !victim.mayChangeMembers()
                && Machine.areQuorum(others)
                && others.stream().allMatch(Machine::isServing);
    }
}
