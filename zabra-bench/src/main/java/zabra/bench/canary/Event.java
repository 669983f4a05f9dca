package zabra.bench.canary;

import java.util.List;

/**
 * Something that the canary reports at once. Its time, in milliseconds since 1970, is that of the
 * report.
 */
public sealed interface Event {
    long time();

    /**
     * Writes work again at a place of the {@link Summary}.
     *
     * @param reason empty if the writes were only slow
     */
    record Outage(long time, String place, long durationMillis, String reason) implements Event {}

    /** An outage has lasted for some seconds, and goes on. */
    record Waiting(long time, String place, String reason) implements Event {}

    /** The servers have expired a session, or it has reached none for longer than its timeout. */
    record Expired(long time, String place) implements Event {}

    /** The canary did not run, or its clock jumped forward. This time is no outage. */
    record Paused(long time, long durationMillis) implements Event {}

    /** A server has said for the first time that it runs this product and version. */
    record Runs(long time, String place, String product) implements Event {}

    /** Something keeps the canary from a check, and is no proof against the servers. */
    record Notice(long time, Gap gap, String message) implements Event {}

    /** The servers have broken a guarantee. */
    record Broken(long time, Guarantee guarantee, String message, List<Evidence> proof)
            implements Event {}

    /** One request of a proof, with its reply. */
    record Evidence(long time, String address, String session, String text) {}
}
