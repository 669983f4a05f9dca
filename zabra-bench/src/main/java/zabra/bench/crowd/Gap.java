package zabra.bench.crowd;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import zabra.bench.BenchException;
import zabra.bench.FreshPath;
import zabra.bench.RequestFrames;

/**
 * A writer at each server, one write at a time and a millisecond between them; one whose server
 * goes away takes its session to the next at once and tries every millisecond. Somebody kills a
 * server at the cue: how long was no write acknowledged at all?
 */
final class Gap implements Crowd.Listener {
    private static final long PAUSE_NANOS = 1_000_000;
    private static final int ENOUGH = 300;

    private final Crowd crowd;
    private final CrowdOptions options;
    private final String root = FreshPath.of("gap");
    private final List<List<Long>> acknowledged = new ArrayList<>();
    private final long[] nextNanos;
    private boolean writing;

    Gap(Crowd crowd, CrowdOptions options) {
        this.crowd = crowd;
        this.options = options;
        this.nextNanos = new long[options.target().servers().size()];
        crowd.listen(this);
    }

    @Override
    public void onReply(CrowdSession session, int error, ByteBuffer body, long now) {
        if (writing && error == 0) {
            acknowledged.get(session.index()).add(now);
        }
    }

    @Override
    public void onLost(CrowdSession session, long now) {
        session.goTo((session.server() + 1) % options.target().servers().size());
        nextNanos[session.index()] = now;
    }

    Measurements run(Cue cue) {
        Duration timeout = options.timeout();
        int writers = options.target().servers().size();
        crowd.join(writers, timeout);
        CrowdSession first = crowd.sessions().getFirst();
        crowd.demand(first, List.of(RequestFrames.create(root, new byte[0], false)), timeout);
        for (int i = 0; i < writers; i++) {
            acknowledged.add(new ArrayList<>());
            String path = root + "/" + i;
            crowd.demand(first, List.of(RequestFrames.create(path, new byte[100], false)), timeout);
        }
        writing = true;
        writeUntilAllHave(crowd.now(), timeout);
        cue.reached("strike");
        long struck = crowd.now();
        while (!cue.given()) {
            write();
        }
        writeUntilAllHave(crowd.now(), timeout);
        Measurements measurements = new Measurements();
        long[] merged =
                acknowledged.stream()
                        .flatMap(List::stream)
                        .mapToLong(Long::longValue)
                        .sorted()
                        .toArray();
        measurements.put("gapMillis", gap(merged, struck));
        measurements.put(
                "slowestMillis",
                acknowledged.stream()
                        .map(times -> times.stream().mapToLong(Long::longValue).toArray())
                        .mapToDouble(times -> gap(times, struck))
                        .max()
                        .orElse(Double.NaN));
        measurements.put("expired", crowd.refused());
        return measurements;
    }

    private void writeUntilAllHave(long since, Duration timeout) {
        while (acknowledged.stream()
                .anyMatch(times ->
                        times.size() < ENOUGH || times.get(times.size() - ENOUGH) < since)) {
            write();
            if (crowd.now() - since > timeout.toNanos()) {
                throw new BenchException(
                        "not all write again: "
                                + Arrays.toString(nextNanos)
                                + ", attached "
                                + crowd.attached());
            }
        }
    }

    private void write() {
        long now = crowd.now();
        for (CrowdSession session : crowd.sessions()) {
            int index = session.index();
            if (nextNanos[index] > now) {
                continue;
            }
            if (session.isAttached() && session.unanswered() == 0) {
                nextNanos[index] = now + PAUSE_NANOS;
                crowd.send(session, RequestFrames.setData(root + "/" + index, new byte[100]));
            } else if (!session.hasChannel()) {
                nextNanos[index] = now + PAUSE_NANOS;
                crowd.connect(session);
            }
        }
        crowd.pump(0);
        LockSupport.parkNanos(50_000);
    }

    /** The longest pause that ends after {@code since}, in milliseconds. */
    private static double gap(long[] times, long since) {
        long longest = 0;
        for (int i = 1; i < times.length; i++) {
            if (times[i] > since) {
                longest = Math.max(longest, times[i] - times[i - 1]);
            }
        }
        return longest / 1e6;
    }
}
