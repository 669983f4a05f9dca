package zabra.interop.baddays;

import java.time.Duration;
import zabra.interop.ensemble.Member;

/** What can happen to a server. */
enum Harm {
    BANDWIDTH,
    DELAY,
    LOSS,
    CUT,
    SLOW_DISK,
    HANGING_DISK,
    FULL_DISK,
    PAUSE,
    LONG_PAUSE,
    CPU,
    SLOW_NAMES,
    FAILING_NAMES,
    KDC_DOWN,
    KILL,
    MIGRATION;

    /** Longer than syncLimit, and than a short session. */
    static final Duration LONG = Duration.ofSeconds(14);

    /** Shorter than any timeout of ZooKeeper. */
    static final Duration BRIEF = Duration.ofSeconds(2);

    /** A delay that outlasts every harm. */
    static final Duration HANG = Duration.ofMinutes(10);

    /** Does the harm, and returns when it is over. Throws if the harm did not take effect. */
    void inflict(Site site, Member victim) throws Exception {
        switch (this) {
            case BANDWIDTH -> LinkHarms.limitBandwidth(site, victim);
            case DELAY -> LinkHarms.divert(site, victim, Duration.ofMillis(300), 0);
            case LOSS -> LinkHarms.divert(site, victim, Duration.ZERO, 5);
            case CUT -> LinkHarms.cut(site, victim);
            case SLOW_DISK -> MachineHarms.delaySyncs(site, victim, Duration.ofMillis(400), LONG);
            case HANGING_DISK -> MachineHarms.delaySyncs(site, victim, HANG, LONG);
            case FULL_DISK -> MachineHarms.fillDisk(site, victim);
            case PAUSE -> MachineHarms.pause(victim, BRIEF);
            case LONG_PAUSE -> MachineHarms.pause(victim, LONG);
            case CPU -> MachineHarms.limitCpu(victim);
            case SLOW_NAMES -> Restarts.withSlowNames(site, victim);
            case FAILING_NAMES -> Restarts.withFailingNames(site, victim);
            case KDC_DOWN -> Restarts.withoutKdc(site, victim);
            case KILL -> Restarts.kill(victim);
            case MIGRATION -> Restarts.migrate(site, victim);
        }
    }

    /** Fails the cell unless there is this evidence of the harm. */
    static void verify(boolean seen, String evidence) {
        if (!seen) {
            throw new IllegalStateException("the harm did not take effect; expected: " + evidence);
        }
    }
}
