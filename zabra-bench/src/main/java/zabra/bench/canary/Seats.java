package zabra.bench.canary;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import zabra.client.SessionState;

/**
 * Opens the sessions, and replaces those that end. One session stays at each server, and one moves
 * as an application's does. Every ten seconds a visitor takes a ticket and leaves. At a low rate
 * the visitors come less often.
 */
final class Seats {
    private static final long VISIT_MICROS = 10_000_000;

    /** The fewest checks between two visits, so that visitors do not use up the rate. */
    private static final int REQUESTS_PER_VISIT = 20;

    /** So seldom a visitor lets its session expire. The others close it. */
    private static final int VISITS_PER_EXPIRY = 30;

    private static final long LOGIN_RETRY_MICROS = 5_000_000;

    /** Hears what happens to the sessions. */
    interface Listener {
        void onConnected(Seat seat);

        void onDisconnected();

        /** The seat is gone. If it had a place, another seat takes that place afterwards. */
        void onEnded(Seat seat, SessionState state, String reason);
    }

    private final List<String> servers;
    private final Host host;
    private final Scheduler scheduler;
    private final Pacer pacer;
    private final Observations seen;
    private final Listener listener;
    private final TreeMap<Integer, Seat> seats = new TreeMap<>();
    private int opened;
    private long visits;
    private long shortestTimeoutMicros = Long.MAX_VALUE;
    private long longestTimeoutMicros;
    private boolean isClosed;

    Seats(
            List<String> servers,
            Host host,
            Scheduler scheduler,
            Pacer pacer,
            Observations seen,
            Listener listener) {
        this.servers = servers;
        this.host = host;
        this.scheduler = scheduler;
        this.pacer = pacer;
        this.seen = seen;
        this.listener = listener;
    }

    Stream<Seat> stream() {
        return seats.values().stream();
    }

    /** The numbers of the seats whose sessions have not ended. The set stays current. */
    Set<Integer> numbers() {
        return seats.keySet();
    }

    long shortestTimeoutMicros() {
        return shortestTimeoutMicros;
    }

    long longestTimeoutMicros() {
        return longestTimeoutMicros;
    }

    /** Whether a session has seen the present data, and its server still answers. */
    boolean areCurrent() {
        return stream()
                .anyMatch(seat -> seat.hasLooked && seat.place != null && !seat.place.isOut());
    }

    boolean isConnectedTo(String server) {
        return stream()
                .anyMatch(seat ->
                        seat.isConnected && seat.place != null && seat.place.name.equals(server));
    }

    void start() {
        scheduler.later(0, this::renew);
        scheduler.later(VISIT_MICROS / 10, this::visit);
    }

    /** Closes all sessions, and opens a new one for each place. */
    void renew() {
        seats.values().forEach(Seat::leave);
        seen.outages
                .sessions()
                .forEach(place -> {
                    place.onOpening();
                    open(place);
                });
    }

    /** Closes all sessions, and opens no more. */
    void close() {
        isClosed = true;
        seats.values().forEach(Seat::leave);
    }

    boolean areClosed() {
        return isClosed;
    }

    private void open(Outages.@Nullable Place place) {
        if (!isClosed && stream().noneMatch(seat -> seat.place == place && !seat.isLeaving)) {
            Seat seat = new Seat(++opened, place, this::connect);
            seats.put(seat.number, seat);
        }
    }

    private Session connect(Seat seat) {
        String addresses =
                seat.place != null && seen.outages.servers.contains(seat.place)
                        ? seat.place.name
                        : String.join(",", servers);
        return new Session(
                host,
                host.connect(
                        addresses,
                        (state, reason) -> scheduler.later(0, () -> onState(seat, state, reason))));
    }

    private void visit() {
        if (!isClosed) {
            open(null);
            seen.voters.askAgain();
            scheduler.later(Math.max(VISIT_MICROS, pacer.micros(REQUESTS_PER_VISIT)), this::visit);
        }
    }

    /** The visitor has its ticket. */
    void endVisit(Seat visitor) {
        if (!visitor.isLeaving && ++visits % VISITS_PER_EXPIRY == 3) {
            visitor.isLeaving = true;
            visitor.session.abandon();
        } else {
            visitor.leave();
        }
    }

    /** Announces the outages that have lasted for some seconds, with the client's reason. */
    void onTick() {
        for (Seat seat : seats.values()) {
            Outages.Place place = seat.place;
            if (place != null && !seat.isLeaving && place.onTick()) {
                var _ =
                        seat.session
                                .connectProblems()
                                .thenAccept(why ->
                                        scheduler.later(
                                                0,
                                                () -> place.announce(seat.isConnected ? "" : why)));
            }
        }
    }

    private void onState(Seat seat, SessionState state, String reason) {
        boolean wasConnected = seat.isConnected;
        seat.isConnected = state.isConnected();
        seat.hasLooked = false;
        if (state.isFinal()) {
            onEnded(seat, state, reason);
        } else if (seat.isConnected) {
            long timeoutMicros = 1_000L * seat.session.timeoutMillis();
            shortestTimeoutMicros = Math.min(shortestTimeoutMicros, timeoutMicros);
            longestTimeoutMicros = Math.max(longestTimeoutMicros, timeoutMicros);
            pacer.onSessions(servers.size() + 2, shortestTimeoutMicros);
            seat.readyMicros = seen.clock.awakeMicros();
            listener.onConnected(seat);
        } else if (wasConnected && !seat.isLeaving) {
            onDisconnected(seat, reason);
        }
    }

    private void onDisconnected(Seat seat, String reason) {
        listener.onDisconnected();
        if (seat.place != null) {
            seat.place.onDisconnected(reason);
        }
        if (seat.session.takeMisplacedReply()) {
            Answer.Origin origin = seat.session.end().origin();
            seen.report(
                    new Event.Broken(
                            origin.time(),
                            Guarantee.SESSION_ORDER,
                            "A server did not reply in the order of the requests.",
                            List.of(origin.evidence(reason))));
        }
    }

    private void onEnded(Seat seat, SessionState state, String reason) {
        seats.remove(seat.number);
        Outages.Place place = seat.isLeaving ? null : seat.place;
        seat.isLeaving = true;
        listener.onEnded(seat, state, reason);
        if (place == null || isClosed) {
            return;
        }
        if (state == SessionState.EXPIRED) {
            place.onExpired();
            open(place);
        } else {
            place.onTrouble(reason);
            scheduler.later(LOGIN_RETRY_MICROS, () -> open(place));
        }
    }
}
