package zabra.peer.load;

import java.util.SplittableRandom;
import zabra.protocol.OpCode;

/**
 * Chooses about a thousand requests a second for the accounting, at random. With less load it
 * chooses all. Most requests cost one subtraction. One lane.
 */
public final class LoadSampler {
    private static final int PER_SECOND = 1_000;
    private static final int PERIOD_MILLIS = 500;

    private final Accounting accounting;
    private final SplittableRandom random = new SplittableRandom(1);

    /** The mean distance between samples, in the unit of {@link Sample#size}. */
    private double gap = 1;

    private long left = 1;
    private long periodStart;
    private double periodSize;
    private int taken;

    public LoadSampler(Accounting accounting, long nowMillis) {
        this.accounting = accounting;
        periodStart = nowMillis;
    }

    /** Adapts to the load. Called before each batch of input. */
    public void at(long nowMillis) {
        long elapsed = nowMillis - periodStart;
        if (elapsed >= PERIOD_MILLIS) {
            gap = Math.max(1, periodSize * 1000 / elapsed / PER_SECOND);
            periodStart = nowMillis;
            periodSize = 0;
            taken = 0;
            drawDistance();
        }
    }

    /** Counts a request. If this returns true, the caller must add it. */
    public boolean chooses(int requests, int bytes) {
        left -= Sample.size(requests, bytes);
        return left <= 0;
    }

    public void add(long nowMillis, ClientInfo client, RequestClass request, int bytes) {
        String path =
                request.parts() == 0
                        ? ""
                        : request.path(random.nextInt(request.parts()), Accounting.TEXT_MAX);
        add(Sample.of(nowMillis, client, request.op(), path, request.requests(), bytes));
    }

    private void add(Sample chosen) {
        double chance = 1 - StrictMath.pow(1 - 1 / gap, chosen.totalSize());
        Sample sample = chosen.times(1 / chance);
        accounting.now().add(sample);
        accounting.recent().add(sample);
        periodSize += sample.totalSize();
        if (++taken == PER_SECOND) {
            // The load has risen within the period.
            taken = 0;
            gap *= 4;
        }
        drawDistance();
    }

    public void addEvents(long nowMillis, ClientInfo client, int bytes) {
        add(Sample.of(nowMillis, client, OpCode.NOTIFICATION, "", 0, bytes));
    }

    public void addNewSession(long nowMillis, ClientInfo client) {
        add(Sample.of(nowMillis, client.ofHost(), OpCode.CREATE_SESSION, "", 1, 0));
    }

    /** A fixed distance would miss requests that clients repeat in a pattern. */
    private void drawDistance() {
        left = 1 + (long) (StrictMath.log(1 - random.nextDouble()) / StrictMath.log(1 - 1 / gap));
    }
}
