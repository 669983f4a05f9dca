package zabra.bench.canary;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures the times without writes. A place waits from a write or a disconnection until the next
 * acknowledged write. All times are those of the {@link AwakeClock}.
 */
final class Outages {
    /** A shorter wait is only latency. */
    static final long OUTAGE_MICROS_MIN = 250_000;

    /**
     * A session that the canary opens for reasons of its own gets this long for its first write.
     */
    private static final long OPENING_MICROS = 5_000_000;

    private static final long ANNOUNCE_MICROS = 3_000_000;
    private static final int FORMER_NAMES_MAX = 9;
    private static final long NEVER = -1;

    /** A server, the application, or the ensemble. */
    final class Place {
        final String name;
        private long sinceMicros = NEVER;
        private long minimumMicros = OUTAGE_MICROS_MIN;
        private String reason = "";
        private boolean isAnnounced;
        private long writes;
        private boolean hasWritten;
        private Downtime downtime = Downtime.NONE;
        private long disconnections;
        private long expiries;

        private Place(String name, List<Summary.Place> past) {
            this.name = name;
            for (Summary.Place earlier : past) {
                if (earlier.place().equals(name)) {
                    writes = earlier.writes();
                    downtime = earlier.downtime();
                    disconnections = earlier.disconnections();
                    expiries = earlier.expiredSessions();
                }
            }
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
            periods.present().expiredSessions += this == application ? 1 : 0;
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

        boolean isOut() {
            return waited() >= minimumMicros && !isUnknown();
        }

        private boolean isUnknown() {
            return this == ensemble && missesVoters.getAsBoolean();
        }

        /** A session that is only opening shows no trouble yet. */
        private boolean isWaiting() {
            return sinceMicros != NEVER && (minimumMicros == OUTAGE_MICROS_MIN || isOut());
        }

        /** Whether a write of this run was acknowledged here. */
        boolean hasWritten() {
            return hasWritten;
        }

        /** The length of the outage that goes on, or 0. */
        long openMillis() {
            return isOut() ? waited() / 1_000 : 0;
        }

        private void end(long acknowledged, long idleMicros) {
            long micros = Math.max(0, waited() - idleMicros);
            boolean isOutage = micros >= minimumMicros;
            if (isOutage && isUnknown()) {
                wasBlind = true;
            } else if (isOutage || !reason.isEmpty()) {
                if (isOutage) {
                    count(micros);
                }
                events.accept(new Event.Outage(clock.wallMillis(), name, micros / 1_000, reason));
            }
            writes += acknowledged;
            hasWritten |= acknowledged > 0;
            sinceMicros = NEVER;
            minimumMicros = OUTAGE_MICROS_MIN;
            reason = "";
            isAnnounced = false;
        }

        private void count(long micros) {
            long millis = micros / 1_000;
            downtime = downtime.plus(millis);
            Periods.Period period = periods.present();
            period.ensemble = period.ensemble.plus(this == ensemble ? millis : 0);
            period.application = period.application.plus(this == application ? millis : 0);
            long from = clock.elapsedMicros() - waited();
            timeline.mark(name, from, from + micros);
        }

        Summary.Place summary() {
            Downtime all = downtime.plus(openMillis());
            return new Summary.Place(
                    name,
                    writes,
                    all.outages(),
                    all.outageMillis(),
                    all.longestOutageMillis(),
                    disconnections,
                    expiries,
                    hasWritten && !isOut());
        }
    }

    final List<Place> servers;
    final Place application;
    final Place ensemble;

    private final List<Place> former;
    private final AwakeClock clock;
    private final Timeline timeline;
    private final Periods periods;
    private final BooleanSupplier missesVoters;
    private final Consumer<Event> events;
    private long writtenMicros;
    private boolean wasBlind;

    /**
     * @param missesVoters whether the ensemble may take writes at servers that are not among these
     */
    Outages(
            List<Summary.Place> past,
            List<String> servers,
            AwakeClock clock,
            Timeline timeline,
            Periods periods,
            BooleanSupplier missesVoters,
            Consumer<Event> events) {
        this.servers = servers.stream().map(name -> new Place(name, past)).toList();
        application = new Place("application", past);
        ensemble = new Place("ensemble", past);
        former =
                past.stream()
                        .map(Summary.Place::place)
                        .filter(name -> !name.equals(ensemble.name))
                        .filter(name -> !name.equals(application.name) && !servers.contains(name))
                        .limit(FORMER_NAMES_MAX)
                        .map(name -> new Place(name, past))
                        .toList();
        this.clock = clock;
        this.timeline = timeline;
        this.periods = periods;
        this.missesVoters = missesVoters;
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
        boolean wasInTrouble = place.sinceMicros < sentMicros;
        long idleMicros = wasInTrouble ? queuedMicros : 0;
        noticeEnsemble();
        // If the rate limit has held this healthy session back, that time is no outage.
        long unaskedMicros =
                sentMicros - ensemble.sinceMicros - Pacer.STALL_MICROS - AwakeClock.TICK_MICROS;
        ensemble.end(writes, wasInTrouble || unaskedMicros < 0 ? idleMicros : unaskedMicros);
        place.end(writes, idleMicros);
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
        long waiting = servers.stream().filter(Place::isWaiting).count();
        if (ensemble.sinceMicros == NEVER && 2 * waiting > servers.size()) {
            ensemble.sinceMicros =
                    sessions()
                            .filter(Place::isWaiting)
                            .mapToLong(each -> each.sinceMicros)
                            .filter(since -> since >= writtenMicros)
                            .min()
                            .orElse(clock.awakeMicros());
        }
    }

    /**
     * Whether an outage of these servers has ended since the last call, while voters are missed.
     */
    boolean takeBlindTime() {
        boolean was = wasBlind;
        wasBlind = false;
        return was;
    }

    /** The places that have a session. */
    Stream<Place> sessions() {
        return Stream.concat(servers.stream(), Stream.of(application));
    }

    Summary.Places summary() {
        return new Summary.Places(
                ensemble.summary(),
                missesVoters.getAsBoolean(),
                application.summary(),
                servers.stream().map(Place::summary).toList(),
                former.stream().map(Place::summary).toList());
    }
}
