package zabra.bench.canary;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures the times without writes. A place waits from a write or a disconnection until the next
 * acknowledged write. All times are those of the {@link AwakeClock}.
 */
final class Outages {
    /** A shorter wait is only latency. */
    private static final long OUTAGE_MICROS_MIN = 250_000;

    /**
     * A session that the canary opens for reasons of its own gets this long for its first write.
     */
    private static final long OPENING_MICROS = 5_000_000;

    private static final long ANNOUNCE_MICROS = 3_000_000;
    private static final long NEVER = -1;

    /** A server, the application, or the ensemble. */
    final class Place {
        final String name;
        private long sinceMicros = NEVER;
        private long minimumMicros = OUTAGE_MICROS_MIN;
        private String reason = "";
        private boolean isAnnounced;
        private long writes;
        private long outages;
        private long outageMicros;
        private long longestMicros;
        private long disconnections;
        private long expiries;

        private Place(String name) {
            this.name = name;
        }

        void onAttempt() {
            if (sinceMicros == NEVER) {
                sinceMicros = clock.awakeMicros();
            }
        }

        /** The canary has started, or has lost the session through its own pause. */
        void onOpening() {
            if (!isOut()) {
                sinceMicros = clock.awakeMicros();
                minimumMicros = OPENING_MICROS;
            }
        }

        void onTrouble(String why) {
            onAttempt();
            reason = reason.isEmpty() ? why : reason;
        }

        void onDisconnected(String why) {
            disconnections++;
            onTrouble("disconnected: " + why);
        }

        void onExpired() {
            expiries++;
            onTrouble("the session expired");
            events.accept(new Event.Expired(clock.wallMillis(), name));
        }

        /** Returns true once for each outage, when it has lasted long enough to be announced. */
        boolean onTick() {
            if (isOut()) {
                timeline.mark(name, clock.elapsedMicros() - waited(), clock.elapsedMicros());
            }
            boolean isDue = !isAnnounced && isOut() && waited() >= ANNOUNCE_MICROS;
            isAnnounced |= isDue;
            return isDue;
        }

        void announce(String connectProblems) {
            String why = connectProblems.isEmpty() ? reason : connectProblems;
            if (isOut()) {
                events.accept(
                        new Event.Waiting(
                                clock.wallMillis(), name, why.isEmpty() ? "no reply" : why));
            }
        }

        private long waited() {
            return sinceMicros == NEVER ? 0 : clock.awakeMicros() - sinceMicros;
        }

        private boolean isOut() {
            return waited() >= minimumMicros;
        }

        private void end(long idleMicros) {
            long micros = Math.max(0, waited() - idleMicros);
            if (micros >= minimumMicros) {
                outages++;
                outageMicros += micros;
                longestMicros = Math.max(longestMicros, micros);
                long from = clock.elapsedMicros() - waited();
                timeline.mark(name, from, from + micros);
            }
            if (micros >= minimumMicros || !reason.isEmpty()) {
                events.accept(new Event.Outage(clock.wallMillis(), name, micros / 1_000, reason));
            }
            sinceMicros = NEVER;
            minimumMicros = OUTAGE_MICROS_MIN;
            reason = "";
            isAnnounced = false;
        }

        Summary.Place summary() {
            long open = isOut() ? waited() : 0;
            return new Summary.Place(
                    name,
                    writes,
                    outages + (isOut() ? 1 : 0),
                    (outageMicros + open) / 1_000,
                    Math.max(longestMicros, open) / 1_000,
                    disconnections,
                    expiries,
                    writes > 0 && !isOut());
        }
    }

    final List<Place> servers;
    final Place application = new Place("application");
    final Place ensemble = new Place("ensemble");

    private final AwakeClock clock;
    private final Timeline timeline;
    private final Consumer<Event> events;
    private long writtenMicros;

    Outages(List<String> servers, AwakeClock clock, Timeline timeline, Consumer<Event> events) {
        this.servers = servers.stream().map(Place::new).toList();
        this.clock = clock;
        this.timeline = timeline;
        this.events = events;
    }

    /**
     * The ensemble has executed a write of this place.
     *
     * @param writes 0 if the write has not found its znode
     * @param queuedMicros how long the session had waited for its turn before this write
     */
    void onServed(Place place, long writes, long sentMicros, long queuedMicros) {
        // Without its own limit on the rate, the canary would have noticed the end sooner.
        long idleMicros = place.sinceMicros < sentMicros ? queuedMicros : 0;
        if (place.isOut()) {
            noticeEnsemble();
        }
        ensemble.writes += writes;
        ensemble.end(idleMicros);
        place.writes += writes;
        place.end(idleMicros);
        writtenMicros = clock.awakeMicros();
    }

    void onTick() {
        if (servers.stream().allMatch(Place::isOut)) {
            noticeEnsemble();
        }
        ensemble.onTick();
    }

    /** The outage began with the first attempt that followed the last acknowledged write. */
    private void noticeEnsemble() {
        long waiting = servers.stream().filter(each -> each.sinceMicros != NEVER).count();
        if (ensemble.sinceMicros == NEVER && 2 * waiting > servers.size()) {
            ensemble.sinceMicros =
                    sessions()
                            .mapToLong(each -> each.sinceMicros)
                            .filter(since -> since >= writtenMicros)
                            .min()
                            .orElse(clock.awakeMicros());
        }
    }

    /** The places that have a session. */
    Stream<Place> sessions() {
        return Stream.concat(servers.stream(), Stream.of(application));
    }
}
