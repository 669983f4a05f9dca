package zabra.simulator.client;

import java.util.List;
import zabra.simulator.client.SimulatedClient.Xids;
import zabra.simulator.world.Dice;

/**
 * How one client differs from the others. Each habit is that of some real client.
 *
 * @param changesTimeout whether it asks for another timeout on each connection
 * @param isEager whether it sends requests right behind its ConnectRequest
 * @param lingers whether it closes an old connection only some time after it has left it
 * @param isClickHouse whether it asks for Keeper's features, and never returns to a session
 * @param burstMax the most requests that it sends in one packet
 * @param stopsReading whether it sometimes reads nothing for a while
 * @param setsLimits whether it changes the limits of tenants
 * @param setsRules whether it changes the access rules
 * @param pingsWhileWaiting whether it pings while a request is open. The C client does not
 */
record Habits(
        Xids xids,
        boolean changesTimeout,
        boolean isEager,
        boolean lingers,
        boolean isClickHouse,
        int burstMax,
        boolean stopsReading,
        boolean setsLimits,
        boolean setsRules,
        boolean pingsWhileWaiting) {
    static final Habits PLAIN =
            new Habits(Xids.RISING, false, false, false, false, 1, false, false, false, true);

    static Habits draw(Dice dice) {
        List<Xids> others = List.of(Xids.RESTARTING, Xids.RESTARTING, Xids.ZERO, Xids.NEGATIVE);
        return new Habits(
                dice.oneIn(2) ? dice.pick(others) : Xids.RISING,
                dice.oneIn(4),
                dice.oneIn(3),
                dice.oneIn(3),
                dice.oneIn(8),
                dice.pick(List.of(1, 1, 4, 16, 100)),
                dice.oneIn(4),
                dice.oneIn(10),
                dice.oneIn(12),
                !dice.oneIn(4));
    }
}
