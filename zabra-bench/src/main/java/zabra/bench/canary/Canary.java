package zabra.bench.canary;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.bench.canary.Probe.Action;
import zabra.client.SessionState;
import zabra.protocol.ErrorCode;

/**
 * Keeps the sessions, and lets them send their rounds in turns. One session stays at each server,
 * and one moves as an application's does. Every ten seconds a visitor takes a ticket and leaves.
 *
 * <p>Only the thread of the {@link Host} may call it, and that thread reports the events.
 */
public final class Canary {
    private static final long VISIT_MICROS = 10_000_000;

    /** So seldom a visitor lets its session expire. The others close it. */
    private static final int VISITS_PER_EXPIRY = 30;

    private static final long LOGIN_RETRY_MICROS = 5_000_000;
    private static final long SHOWN_PAUSE_MICROS = 1_000_000;

    /** The rest of the rate is for the peaks of rounds, and for opening and closing sessions. */
    private static final double RATE_SHARE = 0.75;

    /** If a server refuses the first write in this way, a longer run would not help. */
    private static final List<ErrorCode> LASTING =
            List.of(
                    ErrorCode.NOAUTH,
                    ErrorCode.NONODE,
                    ErrorCode.QUOTAEXCEEDED,
                    ErrorCode.NOCHILDRENFOREPHEMERALS,
                    ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH);

    /**
     * What a canary does.
     *
     * @param servers each as {@code host:port}
     * @param znode the canary creates it and its parent, and changes nothing else
     * @param run letters and digits that no earlier run with this znode has used
     * @param rate the most requests a second
     * @param remembered the last writes of the earlier run
     */
    public record Plan(
            List<String> servers, String znode, String run, double rate, List<Write> remembered) {}

    /** A session and its state. A visitor has no place. */
    private final class Seat {
        final int number = ++opened;
        final Outages.@Nullable Place place;
        final Session session;
        long turn;
        long readyMicros;
        boolean isConnected;
        boolean isBusy;
        boolean isLeaving;

        Seat(Outages.@Nullable Place place) {
            this.place = place;
            String servers =
                    place != null && outages.servers.contains(place)
                            ? place.name
                            : String.join(",", plan.servers());
            session =
                    new Session(
                            host,
                            host.connect(
                                    servers,
                                    (state, reason) ->
                                            later(0, () -> onState(this, state, reason))));
        }
    }

    private final Plan plan;
    private final Host host;
    private final Consumer<Event> events;
    private final AwakeClock clock;
    private final Timeline timeline = new Timeline();
    private final Verdict verdict = new Verdict();
    private final TreeMap<Integer, Seat> seats = new TreeMap<>();
    private final ArrayDeque<Seat> ready = new ArrayDeque<>();
    private final CompletableFuture<Optional<String>> ended = new CompletableFuture<>();
    private final Probes probes;
    private final Outages outages;
    private final Tally tally;
    private Checker checker;
    private int opened;
    private long visits;
    private long pauses;
    private long nextRoundMicros;
    private long shortestTimeoutMicros = Long.MAX_VALUE;
    private long longestTimeoutMicros;
    private boolean isTurnDue;
    private boolean hasWritten;
    private boolean isStopped;
    private @Nullable String failure;

    public Canary(Plan plan, Host host, Consumer<Event> events) {
        this.plan = plan;
        this.host = host;
        this.events = events;
        clock = new AwakeClock(host);
        probes = new Probes(plan.znode(), plan.run());
        outages = new Outages(plan.servers(), clock, timeline, events);
        tally = new Tally(clock, timeline, events);
        checker = new Checker(probes, verdict, seats.keySet(), plan.remembered());
    }

    public void start() {
        later(0, this::openAll);
        later(0, this::tick);
        later(VISIT_MICROS / 10, this::visit);
    }

    /** Closes the sessions. */
    public void stop() {
        if (!isStopped) {
            isStopped = true;
            checker.finish();
            verdict.take().ifPresent(tally::report);
            seats.values().forEach(this::leave);
            endIfClosed();
        }
    }

    /** Completes when all sessions have ended, with the reason if the canary has given up. */
    public CompletableFuture<Optional<String>> ended() {
        return ended;
    }

    public Summary summary() {
        return tally.summary(verdict, outages, checker);
    }

    public Timeline timeline() {
        return timeline;
    }

    private void later(long delayMicros, Runnable task) {
        host.schedule(
                delayMicros,
                () -> {
                    long awayMicros = isStopped ? 0 : clock.advance();
                    if (awayMicros > 0) {
                        onPause(awayMicros);
                    }
                    task.run();
                });
    }

    private void onPause(long micros) {
        pauses++;
        if (micros >= SHOWN_PAUSE_MICROS) {
            timeline.mark(Timeline.PAUSED, clock.elapsedMicros() - micros, clock.elapsedMicros());
            events.accept(new Event.Paused(clock.wallMillis(), micros / 1_000));
        }
        if (micros >= shortestTimeoutMicros / 3) {
            // The pause may have cost the connections or the sessions, and no server is to blame.
            checker.onDisconnected();
            seats.values().forEach(this::leave);
            openAll();
        }
    }

    private void openAll() {
        outages.sessions()
                .forEach(place -> {
                    place.onOpening();
                    open(place);
                });
    }

    private void open(Outages.@Nullable Place place) {
        boolean isTaken =
                seats.values().stream().anyMatch(seat -> seat.place == place && !seat.isLeaving);
        if (!isStopped && !isTaken) {
            Seat seat = new Seat(place);
            seats.put(seat.number, seat);
        }
    }

    private void leave(Seat seat) {
        if (!seat.isLeaving) {
            seat.isLeaving = true;
            seat.session.close();
        }
    }

    private void visit() {
        if (!isStopped) {
            open(null);
            later(VISIT_MICROS, this::visit);
        }
    }

    private void tick() {
        if (isStopped) {
            return;
        }
        outages.onTick();
        for (Seat seat : seats.values()) {
            Outages.Place place = seat.place;
            if (place != null && !seat.isLeaving && place.onTick()) {
                var _ =
                        seat.session
                                .connectProblems()
                                .thenAccept(why ->
                                        later(
                                                0,
                                                () -> place.announce(seat.isConnected ? "" : why)));
            }
        }
        later(AwakeClock.TICK_MICROS, this::tick);
    }

    private void onState(Seat seat, SessionState state, String reason) {
        boolean wasConnected = seat.isConnected;
        seat.isConnected = state.isConnected();
        if (state.isFinal()) {
            onEnded(seat, state, reason);
        } else if (seat.isConnected) {
            long timeoutMicros = 1_000L * seat.session.timeoutMillis();
            shortestTimeoutMicros = Math.min(shortestTimeoutMicros, timeoutMicros);
            longestTimeoutMicros = Math.max(longestTimeoutMicros, timeoutMicros);
            enqueue(seat);
        } else if (wasConnected && !seat.isLeaving) {
            checker.onDisconnected();
            if (seat.place != null) {
                seat.place.onDisconnected(reason);
            }
            if (seat.session.takeMisplacedReply()) {
                Answer.Origin origin = seat.session.end().origin();
                tally.report(
                        new Event.Broken(
                                origin.time(),
                                Guarantee.SESSION_ORDER,
                                "A server did not reply in the order of the requests.",
                                List.of(origin.evidence(reason))));
            }
        }
    }

    private void onEnded(Seat seat, SessionState state, String reason) {
        seats.remove(seat.number);
        checker.onLeft(seat.number, seat.session.end(), longestTimeoutMicros);
        Outages.Place place = seat.isLeaving ? null : seat.place;
        seat.isLeaving = true;
        if (state == SessionState.AUTH_FAILED && !hasWritten) {
            fail(reason + ". Check the user and the password of the canary's login");
        } else if (place != null && state == SessionState.EXPIRED) {
            place.onExpired();
            open(place);
        } else if (place != null) {
            place.onTrouble(reason);
            later(LOGIN_RETRY_MICROS, () -> open(place));
        }
        endIfClosed();
    }

    private void fail(String reason) {
        if (!isStopped) {
            failure = reason;
            stop();
        }
    }

    private void endIfClosed() {
        if (isStopped && seats.isEmpty()) {
            ended.complete(Optional.ofNullable(failure));
        }
    }

    private void enqueue(Seat seat) {
        if (!seat.isBusy) {
            seat.isBusy = true;
            seat.readyMicros = clock.awakeMicros();
            ready.add(seat);
            giveTurns();
        }
    }

    private void giveTurns() {
        while (!ready.isEmpty() && nextRoundMicros <= clock.awakeMicros()) {
            giveTurn();
        }
        if (!ready.isEmpty() && !isTurnDue && !isStopped) {
            isTurnDue = true;
            later(
                    nextRoundMicros - clock.awakeMicros(),
                    () -> {
                        isTurnDue = false;
                        giveTurns();
                    });
        }
    }

    private void giveTurn() {
        Seat seat = ready.remove();
        seat.isBusy = seat.isConnected && !seat.isLeaving;
        if (seat.isBusy) {
            nextRoundMicros = Math.max(nextRoundMicros, clock.awakeMicros()) + micros(send(seat));
        }
    }

    /** A server lags most right after a write. So a sync may then take its turn one round early. */
    private void hastenSync() {
        Seat next = ready.peek();
        if (next != null
                && Checker.syncsAt(next.turn)
                && nextRoundMicros - clock.awakeMicros() <= micros(Checker.REQUESTS_MAX)) {
            giveTurn();
        }
    }

    /** The time for so many requests. Each client also sends eight pings in a session timeout. */
    private long micros(int requests) {
        double pings = 8e6 * seats.size() / shortestTimeoutMicros;
        return (long)
                (1e6 * requests / Math.max(RATE_SHARE * plan.rate() - pings, plan.rate() / 4));
    }

    /** Returns the number of requests. */
    private int send(Seat seat) {
        Checker planner = checker;
        Checker.Round round =
                planner.begin(seat.number, seat.place == null ? Checker.LOCK_TURN : seat.turn);
        long sentMicros = clock.awakeMicros();
        long pausesBefore = pauses;
        seat.turn++;
        if (seat.place != null) {
            seat.place.onAttempt();
        }
        seat.session.send(
                round.probes(),
                (answers, latencyMicros) ->
                        later(
                                0,
                                () -> {
                                    if (pauses == pausesBefore) {
                                        tally.measure(answers.getFirst(), latencyMicros);
                                    }
                                    measure(seat, round, answers, sentMicros);
                                    if (planner == checker) {
                                        judge(round, answers);
                                    }
                                    hastenSync();
                                    goOn(seat);
                                }));
        return round.probes().size();
    }

    private void measure(Seat seat, Checker.Round round, List<Answer> answers, long sentMicros) {
        tally.count(answers);
        long writes = answers.stream().filter(answer -> answer.succeeded(Action.SET)).count();
        hasWritten |= writes > 0;
        // If the znode is gone, the servers work, and the checker finds the reason.
        boolean isGone =
                round.floor() != null
                        && answers.stream()
                                .anyMatch(answer ->
                                        answer.action() == Action.SET
                                                && answer.code() == ErrorCode.NONODE);
        if ((writes > 0 || isGone) && seat.place != null && !seat.isLeaving) {
            outages.onServed(seat.place, writes, sentMicros, sentMicros - seat.readyMicros);
        }
        Checker.refusal(round, answers).ifPresent(this::onRefusal);
    }

    private void onRefusal(Answer answer) {
        String message =
                "%s refuses %s of %s: %s"
                        .formatted(
                                answer.origin().address(),
                                answer.action().request,
                                answer.action() == Action.CREATE
                                        ? answer.probe().path()
                                        : plan.znode(),
                                answer.code());
        if (!hasWritten && LASTING.contains(answer.code())) {
            fail(message + advice(answer.code()));
        } else {
            tally.refusal(message);
        }
    }

    private static String advice(ErrorCode code) {
        return switch (code) {
            case NOAUTH ->
                    ". Give the canary's login all permissions there, or choose another path";
            case SESSIONCLOSEDREQUIRESASLAUTH ->
                    ". The server requires a login: docs/logins.md#users-with-passwords";
            default -> "";
        };
    }

    private void judge(Checker.Round round, List<Answer> answers) {
        if (seats.containsKey(round.session())) {
            checker.judge(round, answers, clock.awakeMicros());
            verdict.take()
                    .ifPresent(finding -> {
                        tally.report(finding);
                        checker = new Checker(probes, verdict, seats.keySet(), List.of());
                    });
        }
        if (checker.isWornOut()) {
            fail(plan.znode() + " has had too many writes. Start with a new state file");
        }
    }

    private void goOn(Seat seat) {
        seat.isBusy = false;
        if (seat.place != null || !checker.hasTicket(seat.number)) {
            enqueue(seat);
        } else if (!seat.isLeaving && ++visits % VISITS_PER_EXPIRY == 3) {
            seat.isLeaving = true;
            seat.session.abandon();
        } else {
            leave(seat);
        }
    }
}
