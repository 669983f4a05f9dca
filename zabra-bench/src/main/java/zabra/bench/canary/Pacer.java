package zabra.bench.canary;

/**
 * Divides the rate of requests. One share keeps a steady beat of single writes, which shows the
 * outages. Another share pays for all further requests. The rest is for peaks, and for opening and
 * closing sessions. All times are those of the {@link AwakeClock}.
 */
final class Pacer {
    private static final double BEAT_SHARE = 0.4;
    private static final double FURTHER_SHARE = 0.35;

    /** Many pings must not end the checks. */
    private static final double FURTHER_SHARE_MIN = 0.1;

    /** After so long without a reply, the other sessions write at once. */
    static final long STALL_MICROS = 100_000;

    /** An allowance for a late timer, and for the way of the last reply. */
    private static final long LATE_MICROS = 25_000;

    private final double rate;
    private final long beatMicros;
    private final AwakeClock clock;
    private double pings;
    private long nextBeatMicros;

    /** Until then, the further requests so far use up their share. */
    private long paidMicros;

    /** The first write since the last reply. */
    private long askedMicros = Long.MAX_VALUE;

    /**
     * @param rate the most requests a second
     */
    Pacer(double rate, AwakeClock clock) {
        this.rate = rate;
        this.clock = clock;
        beatMicros = beatMicros(rate);
    }

    private static long beatMicros(double rate) {
        return (long) (1e6 / (BEAT_SHARE * rate));
    }

    /** The longest time from the start of an outage to the first write that meets it. */
    static long blindMicros(double rate) {
        return beatMicros(rate) + LATE_MICROS;
    }

    /** Each client also sends eight pings in a session timeout. */
    void onSessions(int sessions, long timeoutMicros) {
        pings = 8e6 * sessions / timeoutMicros;
    }

    /** 0 or less if a write is due. */
    long microsToBeat() {
        return nextBeatMicros - clock.awakeMicros();
    }

    /** One silent server and a silent ensemble look the same until the others are asked. */
    boolean isStalled() {
        return clock.awakeMicros() - STALL_MICROS >= askedMicros;
    }

    /** Whether the further requests are ahead of their share by at most so many. */
    boolean isAheadByAtMost(int requests) {
        return paidMicros - clock.awakeMicros() <= micros(requests);
    }

    /**
     * @param keepsBeat whether the answer to this round can end an outage
     */
    void onSent(int requests, boolean keepsBeat) {
        long now = clock.awakeMicros();
        int onBeat = keepsBeat && microsToBeat() <= 0 ? 1 : 0;
        // A share that was not used is kept for one beat, because rounds wait for the beat.
        paidMicros = Math.max(paidMicros, now - beatMicros) + micros(requests - onBeat);
        if (keepsBeat) {
            nextBeatMicros = now + beatMicros;
            askedMicros = Math.min(askedMicros, now);
        }
    }

    void onReply() {
        askedMicros = Long.MAX_VALUE;
    }

    /** The time in which the rate allows this many further requests. */
    long micros(int requests) {
        return (long)
                (1e6 * requests / Math.max(FURTHER_SHARE * rate - pings, FURTHER_SHARE_MIN * rate));
    }
}
