package zabra.bench.canary;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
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

    /** So many requests may come early for a look, or when the writes stall. */
    private static final int HASTY_REQUESTS = 5;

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
     * @param past what the earlier runs have seen
     */
    public record Plan(
            List<String> servers,
            String znode,
            String run,
            double rate,
            List<Write> remembered,
            History past) {}

    /** A session and its state. A visitor has no place. */
    private final class Seat {
        final int number = ++opened;
        final Outages.@Nullable Place place;
        final Session session;
        long turn;
        long readyMicros;

        /** When it has last sent a round, and a round of checks. */
        long sentMicros;

        long checkedMicros;

        /** Whether a server has answered on this connection. */
        boolean hasLooked;

        boolean isConnected;
        boolean isBusy;
        boolean isLeaving;

        boolean isIdle() {
            return isConnected && !isBusy && !isLeaving;
        }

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
    private final TreeMap<Integer, Seat> seats = new TreeMap<>();
    private final CompletableFuture<Optional<String>> ended = new CompletableFuture<>();
    private final Probes probes;
    private final Observations seen;
    private final AwakeClock clock;
    private final Outages outages;
    private final Pacer pacer;
    private Checker checker;
    private int opened;
    private long visits;
    private long pauses;
    private long shortestTimeoutMicros = Long.MAX_VALUE;
    private long longestTimeoutMicros;
    private boolean isTurnDue;
    private boolean hasWritten;
    private boolean wantsProducts;
    private boolean awaitsProducts;
    private boolean isStopped;
    private boolean wasCurrentAtStop;
    private @Nullable String failure;

    /** It waits for the first write, because a run with a wrong login must leave no lasting gap. */
    private @Nullable Answer refusedLook;

    public Canary(Plan plan, Host host, Consumer<Event> events) {
        this.plan = plan;
        this.host = host;
        probes = new Probes(plan.znode(), plan.run());
        seen = new Observations(plan, probes, host, events);
        clock = seen.clock;
        outages = seen.outages;
        pacer = new Pacer(plan.rate(), clock);
        checker = new Checker(probes, seen.verdict, seats.keySet(), plan.remembered());
    }

    public void start() {
        later(0, this::openAll);
        later(0, this::tick);
        later(VISIT_MICROS / 10, this::visit);
    }

    /** Closes the sessions. */
    public void stop() {
        if (!isStopped) {
            wasCurrentAtStop = isCurrent();
            isStopped = true;
            checker.finish();
            reportVerdict();
            seats.values().forEach(this::leave);
            endIfClosed();
        }
    }

    /** Completes when all sessions have ended, with the reason if the canary has given up. */
    public CompletableFuture<Optional<String>> ended() {
        return ended;
    }

    public Summary summary() {
        return seen.summary(checker, isCurrent(), hasWritten && (wantsProducts || awaitsProducts));
    }

    /** What all runs have seen. */
    public History history() {
        return seen.history();
    }

    /** A canary that has never written may have a wrong address. Its outages must not stay. */
    public History historyToKeep() {
        boolean isReal = hasWritten || plan.past().hasBegun() || !plan.remembered().isEmpty();
        return isReal ? history() : plan.past();
    }

    /** The newest last. */
    public List<Write> lastWrites() {
        return checker.lastWrites();
    }

    private boolean isCurrent() {
        return isStopped
                ? wasCurrentAtStop
                : seats.values().stream()
                        .anyMatch(seat ->
                                seat.hasLooked && seat.place != null && !seat.place.isOut());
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
        seen.onPause(micros);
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
            seen.voters.askAgain();
            later(VISIT_MICROS, this::visit);
        }
    }

    private void tick() {
        if (isStopped) {
            return;
        }
        seen.onTick();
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
        if (wantsProducts && !awaitsProducts) {
            askProducts();
        }
        giveTurns();
        later(AwakeClock.TICK_MICROS, this::tick);
    }

    /** One question goes to all servers, so that their answers describe one moment. */
    private void askProducts() {
        wantsProducts = false;
        awaitsProducts = true;
        host.askProducts(
                plan.servers(),
                told ->
                        later(
                                0,
                                () -> {
                                    awaitsProducts = false;
                                    seen.periods.onAnswers(told);
                                }));
    }

    private void onState(Seat seat, SessionState state, String reason) {
        boolean wasConnected = seat.isConnected;
        seat.isConnected = state.isConnected();
        seat.hasLooked = false;
        if (state.isFinal()) {
            onEnded(seat, state, reason);
        } else if (seat.isConnected) {
            onConnected(seat);
        } else if (wasConnected && !seat.isLeaving) {
            checker.onDisconnected();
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
    }

    private void onConnected(Seat seat) {
        long timeoutMicros = 1_000L * seat.session.timeoutMillis();
        shortestTimeoutMicros = Math.min(shortestTimeoutMicros, timeoutMicros);
        longestTimeoutMicros = Math.max(longestTimeoutMicros, timeoutMicros);
        pacer.onSessions(plan.servers().size() + 2, shortestTimeoutMicros);
        if (seat.place != null && seat.place != outages.application) {
            seen.voters.onSession(seat.place.name, seat.session.id());
            // Only a restart changes the product, and a restart ends the connections.
            wantsProducts = true;
        }
        seat.readyMicros = clock.awakeMicros();
        giveTurns();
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

    private void giveTurns() {
        boolean hasSent = !isStopped;
        while (hasSent) {
            hasSent = sendChecks(false) || sendBeat();
        }
        if (pacer.microsToBeat() > 0 && !isTurnDue && !isStopped) {
            isTurnDue = true;
            later(
                    pacer.microsToBeat(),
                    () -> {
                        isTurnDue = false;
                        giveTurns();
                    });
        }
    }

    /**
     * Lets the session check that has waited longest for it, if the rate allows that.
     *
     * @param followsWrite a server lags most right after a write, so a sync may then come early
     */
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
                checker.isSteady() && seat.hasLooked
                        ? seen.voters.plan(probes).or(seen.predecessors::plan)
                        : Optional.empty();
        if (mustLook(seat) || question.isPresent()) {
            send(seat, question);
        } else {
            long turn = seat.place == null ? Checker.LOCK_TURN : seat.turn;
            seat.turn++;
            seat.checkedMicros = clock.awakeMicros();
            send(seat, checker.begin(seat.number, turn));
        }
        return true;
    }

    /** Lets the session write that has been silent longest, if a write is due. */
    private boolean sendBeat() {
        boolean mayHurry = pacer.isAheadByAtMost(HASTY_REQUESTS);
        boolean isDue = pacer.microsToBeat() <= 0 || (mayHurry && pacer.isStalled());
        Seat seat =
                isDue && checker.isSteady()
                        ? longestIdle(
                                each -> each.place != null && (mayHurry || each.hasLooked),
                                each -> each.sentMicros)
                        : null;
        if (seat != null) {
            send(seat, Optional.empty());
        }
        return seat != null;
    }

    private @Nullable Seat longestIdle(Predicate<Seat> fits, ToLongFunction<Seat> since) {
        return seats.values().stream()
                .filter(fits.and(Seat::isIdle))
                .min(Comparator.comparingLong(since))
                .orElse(null);
    }

    private boolean mustLook(Seat seat) {
        return !seat.hasLooked && checker.isSteady();
    }

    /** Sends a look if the connection is new, and otherwise a write with this request behind it. */
    private void send(Seat seat, Optional<Probe> behind) {
        send(
                seat,
                mustLook(seat)
                        ? checker.beginLook(seat.number)
                        : checker.beginWrite(seat.number, behind));
    }

    private void send(Seat seat, Checker.Round round) {
        Checker planner = checker;
        long pausesBefore = pauses;
        long queuedMicros = clock.awakeMicros() - seat.readyMicros;
        seat.isBusy = true;
        seat.sentMicros = clock.awakeMicros();
        pacer.onSent(round.probes().size(), seat.place != null);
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
                                        seen.tally.measure(answers.getFirst(), latencyMicros);
                                    }
                                    onAnswers(seat, planner, round, answers, queuedMicros);
                                }));
    }

    private void onAnswers(
            Seat seat,
            Checker planner,
            Checker.Round round,
            List<Answer> answers,
            long queuedMicros) {
        boolean hadWritten = hasWritten;
        measure(seat, round, answers, queuedMicros);
        if (planner == checker) {
            judge(round, answers);
        }
        if (hasWritten && !hadWritten) {
            host.save();
        }
        checker.newestWrite().ifPresent(host::remember);
        if (!isStopped) {
            sendChecks(true);
        }
        goOn(seat);
    }

    private void measure(Seat seat, Checker.Round round, List<Answer> answers, long queuedMicros) {
        seen.tally.count(answers);
        long writes = answers.stream().filter(answer -> answer.succeeded(Action.SET)).count();
        hasWritten |= writes > 0;
        if (answers.stream().noneMatch(Answer::isUnanswered)) {
            seat.hasLooked = seat.isConnected;
            if (seat.place != null) {
                pacer.onReply();
            }
        }
        // If the znode is gone, the servers work, and the checker finds the reason.
        boolean isGone =
                round.floor() != null
                        && answers.stream()
                                .anyMatch(answer ->
                                        answer.action() == Action.SET
                                                && answer.code() == ErrorCode.NONODE);
        boolean isServed = writes > 0 || isGone || Checker.hasPassedBarrier(answers);
        if (isServed && seat.place != null && !seat.isLeaving) {
            outages.onServed(seat.place, writes, seat.sentMicros, queuedMicros);
        }
        Optional<Answer> refusal = Checker.refusal(round, answers);
        if (!hasWritten && Checker.hasPassedBarrier(answers)) {
            refusedLook = refusal.orElse(refusedLook);
        } else {
            refusal.ifPresent(this::onRefusal);
        }
        if (hasWritten && refusedLook != null) {
            onRefusal(refusedLook);
            refusedLook = null;
        }
    }

    private void onRefusal(Answer answer) {
        String message =
                "%s refuses %s of %s: %s"
                        .formatted(
                                answer.origin().address(),
                                answer.action().request,
                                answer.action() == Action.CREATE
                                                || answer.action() == Action.SIBLINGS
                                        ? answer.probe().path()
                                        : plan.znode(),
                                answer.code());
        if (!hasWritten && LASTING.contains(answer.code())) {
            fail(message + advice(answer.code()));
        } else {
            seen.report(seen.notice(Gap.REFUSED, message + "."));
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
            seen.voters.judge(answers.getLast());
            reportVerdict();
            // This finding is no reason to forget the last writes.
            seen.predecessors.judge(answers.getFirst(), answers.getLast()).ifPresent(seen::report);
        }
        if (checker.isWornOut()) {
            fail(plan.znode() + " has had too many writes. Begin again with --reset");
        }
    }

    private void reportVerdict() {
        seen.verdict
                .take()
                .ifPresent(finding -> {
                    checker = new Checker(probes, seen.verdict, seats.keySet(), List.of());
                    seen.report(finding);
                });
    }

    private void goOn(Seat seat) {
        seat.isBusy = false;
        seat.readyMicros = clock.awakeMicros();
        if (seat.place == null && checker.hasTicket(seat.number)) {
            if (!seat.isLeaving && ++visits % VISITS_PER_EXPIRY == 3) {
                seat.isLeaving = true;
                seat.session.abandon();
                // A server may have failed to answer the last question.
                wantsProducts = true;
            } else {
                leave(seat);
            }
        }
        giveTurns();
    }
}
