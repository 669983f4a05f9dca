package zabra.tools.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The latest period of a job with {@code --once-per}. All times are the servers' milliseconds.
 *
 * <p>A fixed border between two periods could lie within the jitter of a cron job, which would then
 * run twice in one period and never in the next. So the periods follow the calls: a border lies a
 * quarter of a period before the time at which the next call is expected.
 *
 * @param start when the first call of this period came, or was expected
 * @param lastCall when the latest call came, whether or not it ran the job, or a long run ended
 * @param lastRun when the job last began to run
 * @param isDone whether that run has succeeded
 */
record JobPeriod(long start, long lastCall, long lastRun, boolean isDone) {
    private static final Pattern TEXT =
            Pattern.compile("(done|begun) start=(\\S+) lastCall=(\\S+) lastRun=(\\S+)");

    /** The period of a job that has never run. */
    static JobPeriod first(long call, long now) {
        return new JobPeriod(call, call, now, false);
    }

    /**
     * The period after a call has got the lock. The call must run the job unless the result is
     * done.
     *
     * @param call when the call came, which is before its wait for the lock
     */
    JobPeriod after(long call, long now, long length) {
        if (lastCall > now + length) {
            // The servers' clock was wrong. The job must not rest until that time comes.
            return first(call, now);
        }
        long early = length / 4;
        long passed = Math.max(0, Math.floorDiv(call + early - start, length));
        // After a long silence, this is the first call of a cron that fires once in each period.
        long next = call - lastCall >= length - early ? call : start + passed * length;
        // One run serves all calls that have waited for it, so calls do not pile up.
        boolean done = isDone && (next == start || call <= lastRun);
        return new JobPeriod(next, Math.max(call, lastCall), done ? lastRun : now, done);
    }

    /** A long run may have turned calls away, so its time does not count as a silence. */
    JobPeriod done(long runMillis, long length) {
        long end = runMillis >= length / 2 ? lastRun + runMillis : lastCall;
        return new JobPeriod(start, Math.max(lastCall, end), lastRun, true);
    }

    byte[] bytes() {
        return "%s start=%s lastCall=%s lastRun=%s"
                .formatted(
                        isDone ? "done" : "begun",
                        Instant.ofEpochMilli(start),
                        Instant.ofEpochMilli(lastCall),
                        Instant.ofEpochMilli(lastRun))
                .getBytes(UTF_8);
    }

    /** Empty for other bytes than those of {@link #bytes}. */
    static Optional<JobPeriod> parse(byte[] bytes) {
        Matcher text = TEXT.matcher(new String(bytes, UTF_8));
        if (!text.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new JobPeriod(
                            millis(text.group(2)),
                            millis(text.group(3)),
                            millis(text.group(4)),
                            text.group(1).equals("done")));
        } catch (DateTimeParseException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    private static long millis(String time) {
        return Instant.parse(time).toEpochMilli();
    }
}
