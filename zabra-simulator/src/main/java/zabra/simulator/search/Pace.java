package zabra.simulator.search;

import java.util.List;

/**
 * How long a schedule waits.
 *
 * @param patienceMillis a step waits so long for its reply
 * @param faultMillis a fault that must be healed lasts at least so long
 * @param gapMillis between two healings
 */
record Pace(long patienceMillis, long faultMillis, long gapMillis) {
    /** A failover fits into a step and into a fault, and the start of a server into a gap. */
    static final Pace USUAL = new Pace(900, 1_000, 400);

    static Pace of(List<Setting> settings) {
        Pace pace = settings.contains(Setting.HASTE) ? new Pace(20, 30, 3) : USUAL;
        return settings.contains(Setting.LONG_FAULTS)
                ? new Pace(pace.patienceMillis, 6_000, pace.gapMillis)
                : pace;
    }
}
