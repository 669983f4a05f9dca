package zabra.simulator.machine;

import java.util.List;
import zabra.peer.network.ElectionOptions;
import zabra.peer.network.LinkOptions;
import zabra.peer.network.NetworkOptions;
import zabra.peer.network.StrangerOptions;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Network;

/**
 * The settings that scripted tests leave at their usual values, and that each seed draws.
 *
 * @param writes the switches of the tree and of preparing
 * @param live the first values of the settings that a reload changes
 * @param shortRepliesWait whether most replies count as long ones, for which there is little room
 */
public record Tuning(
        Timers timers,
        Connections connections,
        Transfers transfers,
        Writes writes,
        int votersMin,
        LiveSettings live,
        boolean shortRepliesWait,
        Volumes volumes) {
    public static final Tuning USUAL =
            new Tuning(
                    Timers.USUAL,
                    Connections.USUAL,
                    Transfers.USUAL,
                    Writes.USUAL,
                    2,
                    LiveSettings.USUAL,
                    false,
                    Volumes.USUAL);

    /**
     * @param initLimit in ticks, as is {@code syncLimit}
     */
    public record Timers(int initLimit, int syncLimit, int electionWaitMillis) {
        static final Timers USUAL = new Timers(10, 5, 200);

        private static Timers draw(Dice dice) {
            return new Timers(
                    dice.pick(List.of(5, 10, 10, 30, 100)),
                    dice.pick(List.of(3, 5, 5, 10, 30, 100, 100)),
                    dice.pick(List.of(50, 200, 200)));
        }
    }

    /**
     * How servers connect to each other.
     *
     * @param timeoutMillis {@code cnxTimeout}
     * @param handshake whether they use TLS or SASL
     * @param linux whether the kernel can break a silent connection
     */
    public record Connections(int timeoutMillis, boolean handshake, boolean linux) {
        static final Connections USUAL = new Connections(5_000, false, true);

        private static Connections draw(Dice dice) {
            return new Connections(
                    dice.pick(List.of(500, 1_000, 2_000, 5_000, 5_000)),
                    dice.oneIn(3),
                    !dice.oneIn(4));
        }

        Network.Dial dial() {
            return new Network.Dial(timeoutMillis * 1_000L, handshake);
        }
    }

    /**
     * What servers send each other. The limits are so small that seeds reach them.
     *
     * @param queuedBytesMax see {@link LinkOptions}, as for {@code unreadBytesMax}
     */
    public record Transfers(
            boolean alwaysSnapshot,
            long windowHeapBytesMax,
            long queuedBytesMax,
            long unreadBytesMax) {
        static final Transfers USUAL = new Transfers(false, 32L << 20, 1 << 20, 16 << 10);

        private static Transfers draw(Dice dice) {
            return new Transfers(
                    dice.oneIn(12),
                    dice.oneIn(4) ? dice.between(1_000L, 50_000L) : USUAL.windowHeapBytesMax,
                    dice.between(256L << 10, 1 << 20),
                    dice.between(2L << 10, 64L << 10));
        }
    }

    /** See {@link zabra.tree.prepare.PrepareOptions}. */
    public record Writes(boolean enforceQuota, boolean closeSessionPaths) {
        static final Writes USUAL = new Writes(false, true);
    }

    static Tuning draw(Dice dice) {
        return new Tuning(
                Timers.draw(dice),
                Connections.draw(dice.named("connections")),
                Transfers.draw(dice),
                new Writes(dice.nextBoolean(), !dice.oneIn(4)),
                dice.oneIn(4) ? 1 : 2,
                LiveSettings.draw(dice),
                dice.named("long replies").oneIn(4),
                Volumes.draw(dice.named("volumes")));
    }

    /** With ZooKeeper's timing, each silent fault lasts for these limits. */
    Tuning withShortLimits() {
        Timers shorter =
                new Timers(
                        Math.min(timers.initLimit, Timers.USUAL.initLimit),
                        Math.min(timers.syncLimit, Timers.USUAL.syncLimit),
                        timers.electionWaitMillis);
        return new Tuning(
                shorter,
                connections,
                transfers,
                writes,
                votersMin,
                live,
                shortRepliesWait,
                volumes);
    }

    /** A single voter gives no leases. */
    Tuning withTwoVoters() {
        return new Tuning(
                timers, connections, transfers, writes, 2, live, shortRepliesWait, volumes);
    }

    NetworkOptions network(int tickMillis) {
        int silenceMillis = tickMillis * timers.syncLimit;
        StrangerOptions strangers = new StrangerOptions(64, silenceMillis);
        return new NetworkOptions(
                strangers,
                strangers,
                new ElectionOptions(false, connections.timeoutMillis, silenceMillis, 100, 3000, 64),
                new LinkOptions(
                        1024,
                        4 << 20,
                        transfers.queuedBytesMax,
                        4 * transfers.queuedBytesMax,
                        transfers.unreadBytesMax,
                        tickMillis * timers.initLimit));
    }
}
