package zabra.bench.canary;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Chooses which seat sends which round next. The {@link Pacer} says when. */
final class Turns {
    /** So many requests may come early for a look, or when the writes stall. */
    private static final int HASTY_REQUESTS = 5;

    private final Seats seats;
    private final Pacer pacer;
    private final Observations seen;
    private final Scheduler scheduler;
    private final Supplier<Checker> checker;
    private final BiConsumer<Seat, Checker.Round> send;
    private boolean isScheduled;

    /**
     * @param checker gives the present checker, because a finding replaces it
     */
    Turns(
            Seats seats,
            Pacer pacer,
            Observations seen,
            Scheduler scheduler,
            Supplier<Checker> checker,
            BiConsumer<Seat, Checker.Round> send) {
        this.seats = seats;
        this.pacer = pacer;
        this.seen = seen;
        this.scheduler = scheduler;
        this.checker = checker;
        this.send = send;
    }

    /** Sends all rounds that the rate allows now, and comes back for the next beat. */
    void give() {
        boolean hasSent = !seats.areClosed();
        while (hasSent) {
            hasSent = sendChecks(false) || sendBeat();
        }
        if (pacer.microsToBeat() > 0 && !isScheduled && !seats.areClosed()) {
            isScheduled = true;
            scheduler.later(
                    pacer.microsToBeat(),
                    () -> {
                        isScheduled = false;
                        give();
                    });
        }
    }

    /** A server lags most right after a write, so a sync may then come early. */
    void onAnswers() {
        if (!seats.areClosed()) {
            sendChecks(true);
        }
    }

    /** Lets the seat check that has waited longest for it, if the rate allows that. */
    private boolean sendChecks(boolean followsWrite) {
        Seat seat = longestIdle(_ -> true, each -> each.checkedMicros);
        if (seat == null) {
            return false;
        }
        boolean isDue = seat.place == null || pacer.microsToBeat() <= 0;
        boolean isEarly = followsWrite && Checker.syncsAt(seat.turn) && pacer.isAheadByAtMost(1);
        if (!isEarly && !(isDue && pacer.isAheadByAtMost(0))) {
            return false;
        }
        Optional<Probe> question =
                checker.get().isSteady() && seat.hasLooked ? seen.question() : Optional.empty();
        if (mustLook(seat) || question.isPresent()) {
            lookOrWrite(seat, question);
        } else {
            long turn = seat.place == null ? Checker.LOCK_TURN : seat.turn;
            seat.turn++;
            seat.checkedMicros = seen.clock.awakeMicros();
            send.accept(seat, checker.get().begin(seat.number, turn));
        }
        return true;
    }

    /** Lets the seat write that has been silent longest, if a write is due. */
    private boolean sendBeat() {
        boolean mayHurry = pacer.isAheadByAtMost(HASTY_REQUESTS);
        boolean isDue = pacer.microsToBeat() <= 0 || (mayHurry && pacer.isStalled());
        Seat seat =
                isDue && checker.get().isSteady()
                        ? longestIdle(
                                each -> each.place != null && (mayHurry || each.hasLooked),
                                each -> each.sentMicros)
                        : null;
        if (seat != null) {
            lookOrWrite(seat, Optional.empty());
        }
        return seat != null;
    }

    private @Nullable Seat longestIdle(Predicate<Seat> fits, ToLongFunction<Seat> since) {
        return seats.stream()
                .filter(fits.and(Seat::isIdle))
                .min(Comparator.comparingLong(since))
                .orElse(null);
    }

    private boolean mustLook(Seat seat) {
        return !seat.hasLooked && checker.get().isSteady();
    }

    /** Sends a look if the connection is new, and otherwise a write with this request behind it. */
    private void lookOrWrite(Seat seat, Optional<Probe> behind) {
        send.accept(
                seat,
                mustLook(seat)
                        ? checker.get().beginLook(seat.number)
                        : checker.get().beginWrite(seat.number, behind));
    }
}
