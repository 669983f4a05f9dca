package zabra.bench.load;

/**
 * The timetable of the open loop: request n is due at {@code start + n / rate}, whatever happened
 * to those before it; in bursts, all requests of one are due with its first. Pure arithmetic on the
 * nanoseconds it is handed.
 */
final class SendSchedule {
    private final long startNanos;
    private final double nanosPerRequest;
    private final int burst;

    /**
     * @param perSecond above 0
     * @param burst requests that are due together, at least 1
     */
    SendSchedule(long startNanos, double perSecond, int burst) {
        if (!(perSecond > 0)) {
            throw new IllegalArgumentException("rate " + perSecond);
        }
        if (burst < 1) {
            throw new IllegalArgumentException("burst of " + burst);
        }
        this.burst = burst;
        this.startNanos = startNanos;
        this.nanosPerRequest = 1e9 / perSecond;
    }

    /** How many requests are due together. */
    int burst() {
        return burst;
    }

    /** How many requests are due at {@code nowNanos}, those sent already included. */
    long due(long nowNanos) {
        long elapsed = nowNanos - startNanos;
        if (elapsed < 0) {
            return 0;
        }
        long guess = (long) (elapsed / nanosPerRequest);
        // Division and multiplication round apart: due and intended must agree to the nanosecond.
        while (intendedNanos(guess) <= nowNanos) {
            guess++;
        }
        while (guess > 0 && intendedNanos(guess - 1) > nowNanos) {
            guess--;
        }
        return guess;
    }

    /** When request {@code n}, counted from 0, is due. */
    long intendedNanos(long n) {
        return startNanos + (long) ((n - n % burst) * nanosPerRequest);
    }
}
