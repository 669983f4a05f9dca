package zabra.simulator.machine;

import java.util.Set;
import zabra.peer.ConnectionThrottle;
import zabra.peer.limits.AdmissionLimits;
import zabra.peer.limits.RequestLimits;
import zabra.peer.replica.ReplicaOptions;
import zabra.simulator.world.Dice;

/**
 * The settings that a reload may change while a server runs. The servers of one ensemble may have
 * different values.
 *
 * @param admitsOnlyListed {@code member.admit=listed}
 */
public record LiveSettings(
        boolean admitsOnlyListed,
        Requests requests,
        Sessions sessions,
        Upkeep upkeep,
        ConnectionThrottle.Options throttle) {
    static final LiveSettings USUAL =
            new LiveSettings(
                    false,
                    Requests.USUAL,
                    Sessions.USUAL,
                    Upkeep.USUAL,
                    ConnectionThrottle.Options.OFF);

    /** See {@link RequestLimits}, {@link AdmissionLimits} and {@link ReplicaOptions}. */
    record Requests(
            int outstandingMax,
            long largeThresholdBytes,
            long largeRequestMaxBytes,
            long throttledOpWaitMillis) {
        static final Requests USUAL =
                new Requests(RequestLimits.DEFAULT.outstandingMax(), -1, 100L << 20, 0);

        private static Requests draw(Dice dice) {
            return new Requests(
                    dice.oneIn(3) ? dice.between(1, 20) : USUAL.outstandingMax,
                    dice.oneIn(4) ? dice.between(50L, 200L) : USUAL.largeThresholdBytes,
                    dice.between(1L << 20, USUAL.largeRequestMaxBytes),
                    dice.oneIn(8) ? dice.between(100L, 2_000L) : 0);
        }
    }

    /** The range of session timeouts, in ticks. */
    record Sessions(int ticksMin, int ticksMax) {
        static final Sessions USUAL = new Sessions(2, 20);

        private static Sessions draw(Dice dice) {
            return dice.oneIn(4) ? new Sessions(dice.between(2, 4), dice.between(10, 20)) : USUAL;
        }
    }

    /** Snapshots and unused containers; see {@link ReplicaOptions}. */
    record Upkeep(long snapSizeBytes, int checkTicks, int maxPerMinute, long maxNeverUsedMillis) {
        static final Upkeep USUAL = new Upkeep(4L << 30, 5, 10_000, 0);

        private static Upkeep draw(Dice dice) {
            return new Upkeep(
                    dice.oneIn(4) ? dice.between(5_000L, 50_000L) : USUAL.snapSizeBytes,
                    dice.between(1, 10),
                    dice.oneIn(4) ? dice.between(30, 600) : USUAL.maxPerMinute,
                    dice.oneIn(4) ? dice.between(1L, 10_000L) : 0);
        }
    }

    public static LiveSettings draw(Dice dice) {
        return new LiveSettings(
                dice.nextBoolean(),
                Requests.draw(dice),
                Sessions.draw(dice),
                Upkeep.draw(dice),
                dice.oneIn(6) ? throttle(dice) : ConnectionThrottle.Options.OFF);
    }

    /** It refuses some connections of a burst, and recovers soon. */
    private static ConnectionThrottle.Options throttle(Dice dice) {
        return new ConnectionThrottle.Options(
                dice.between(4, 12),
                dice.between(1L, 20L),
                dice.between(1, 3),
                dice.nextBoolean() ? -1 : dice.between(1L, 20L),
                dice.between(1, 5) / 100.0,
                dice.between(1, 10) / 100.0,
                dice.between(0, 2) / 10.0,
                dice.nextBoolean(),
                dice.between(2, 3),
                dice.between(1, 2));
    }

    /** The same with {@code member.admit=any}. */
    public LiveSettings admittingAny() {
        return new LiveSettings(false, requests, sessions, upkeep, throttle);
    }

    ReplicaOptions replica(int tickMillis, int snapCount) {
        return new ReplicaOptions(
                tickMillis,
                requests.throttledOpWaitMillis,
                snapCount,
                snapCount % 2 == 1,
                upkeep.snapSizeBytes,
                new ReplicaOptions.Containers(
                        (long) upkeep.checkTicks * tickMillis,
                        upkeep.maxPerMinute,
                        upkeep.maxNeverUsedMillis));
    }

    RequestLimits requestLimits(boolean loginRequired) {
        return new RequestLimits(
                RequestLimits.DEFAULT.maxFrameBytes(),
                RequestLimits.DEFAULT.outstandingPerConnectionMax(),
                requests.outstandingMax,
                requests.largeThresholdBytes,
                loginRequired ? Set.of("digest") : Set.of());
    }

    AdmissionLimits admission(int tickMillis) {
        return new AdmissionLimits(
                sessions.ticksMin * tickMillis,
                sessions.ticksMax * tickMillis,
                requests.largeRequestMaxBytes);
    }
}
