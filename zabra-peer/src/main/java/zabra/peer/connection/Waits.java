package zabra.peer.connection;

import java.util.List;
import java.util.stream.Stream;

/** The reasons for which one connection waits, as a set of bits. Lane thread only. */
final class Waits {
    private static final int PINGS_PASS = bitsOf(WaitReason.Stops.ALL_BUT_PINGS);
    private static final int DELAYING = PINGS_PASS | bitsOf(WaitReason.Stops.REQUEST);
    private static final int STOPPING_INPUT = DELAYING | bitsOf(WaitReason.Stops.INPUT);

    private int bits;

    private static int bitsOf(WaitReason.Stops what) {
        return Stream.of(WaitReason.values())
                .filter(reason -> reason.stops == what)
                .mapToInt(WaitReason::bit)
                .sum();
    }

    void begin(WaitReason reason) {
        bits |= reason.bit();
    }

    void end(WaitReason reason) {
        bits &= ~reason.bit();
    }

    boolean has(WaitReason reason) {
        return (bits & reason.bit()) != 0;
    }

    boolean stopsInput() {
        return (bits & STOPPING_INPUT) != 0;
    }

    /** Whether a request waits for the server. */
    boolean delaysRequest() {
        return (bits & DELAYING) != 0;
    }

    /** Whether the pings behind that request are answered. */
    boolean letsPingsPass() {
        return (bits & PINGS_PASS) != 0;
    }

    /** These reasons, and those with the given bits. */
    List<WaitReason> with(int more) {
        return Stream.of(WaitReason.values())
                .filter(reason -> ((bits | more) & reason.bit()) != 0)
                .toList();
    }
}
