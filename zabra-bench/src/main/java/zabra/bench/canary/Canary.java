package zabra.bench.canary;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.client.SessionState;

/**
 * One run of the canary. It sends the rounds that {@link Turns} chooses for the {@link Seats}, and
 * gives the answers to the {@link Checker}, the {@link Observations} and the {@link Refusals}.
 *
 * <p>Only the thread of the {@link Host} may call it, and that thread reports the events.
 */
public final class Canary {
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

    private final Plan plan;
    private final Host host;
    private final CompletableFuture<Optional<String>> ended = new CompletableFuture<>();
    private final Probes probes;
    private final Observations seen;
    private final AwakeClock clock;
    private final Seats seats;
    private final Pacer pacer;
    private final Turns turns;
    private final Refusals refusals;
    private final ProductQuestion products;
    private Checker checker;
    private long pauses;
    private boolean isStopped;
    private boolean wasCurrentAtStop;
    private @Nullable String failure;

    public Canary(Plan plan, Host host, Consumer<Event> events) {
        this.plan = plan;
        this.host = host;
        probes = new Probes(plan.znode(), plan.run());
        seen = new Observations(plan, probes, host, events);
        clock = seen.clock;
        pacer = new Pacer(plan.rate(), clock);
        seats = new Seats(plan.servers(), host, this::later, pacer, seen, new SeatListener());
        checker = new Checker(probes, seen.verdict, seats.numbers(), plan.remembered());
        turns = new Turns(seats, pacer, seen, this::later, () -> checker, this::send);
        refusals = new Refusals(plan.znode(), seen, this::fail);
        products = new ProductQuestion(plan.servers(), clock);
    }

    public void start() {
        seats.start();
        later(0, this::tick);
    }

    /** Closes the sessions. */
    public void stop() {
        if (!isStopped) {
            wasCurrentAtStop = seats.areCurrent();
            isStopped = true;
            checker.finish();
            reportVerdict();
            seats.close();
            endIfClosed();
        }
    }

    /** Completes when all sessions have ended, with the reason if the canary has given up. */
    public CompletableFuture<Optional<String>> ended() {
        return ended;
    }

    public Summary summary() {
        boolean isCurrent = isStopped ? wasCurrentAtStop : seats.areCurrent();
        return seen.summary(checker, isCurrent, seen.hasWritten() && products.isOpen());
    }

    /** What all runs have seen. */
    public History history() {
        return seen.history();
    }

    /** A canary that has never written may have a wrong address. Its outages must not stay. */
    public History historyToKeep() {
        boolean isReal =
                seen.hasWritten() || plan.past().hasBegun() || !plan.remembered().isEmpty();
        return isReal ? history() : plan.past();
    }

    /** The newest last. */
    public List<Write> lastWrites() {
        return checker.lastWrites();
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
        if (micros >= seats.shortestTimeoutMicros() / 3) {
            // The pause may have cost the connections or the sessions, and no server is to blame.
            checker.onDisconnected();
            seats.renew();
        }
    }

    private void tick() {
        if (isStopped) {
            return;
        }
        seen.onTick();
        seats.onTick();
        if (products.begin()) {
            // One question goes to all servers, so that their answers describe one moment.
            host.askProducts(plan.servers(), told -> later(0, () -> onProducts(told)));
        }
        turns.give();
        later(AwakeClock.TICK_MICROS, this::tick);
    }

    private void onProducts(List<String> told) {
        products.onAnswers(told, seats::isConnectedTo);
        seen.periods.onAnswers(told);
    }

    private final class SeatListener implements Seats.Listener {
        @Override
        public void onConnected(Seat seat) {
            if (seat.place != null && seat.place != seen.outages.application) {
                seen.voters.onSession(seat.place.name, seat.session.id());
                products.onConnected();
            }
            turns.give();
        }

        @Override
        public void onDisconnected() {
            checker.onDisconnected();
        }

        @Override
        public void onEnded(Seat seat, SessionState state, String reason) {
            checker.onLeft(seat.number, seat.session.end(), seats.longestTimeoutMicros());
            if (state == SessionState.AUTH_FAILED) {
                refusals.onRefusedLogin(reason);
            }
            endIfClosed();
        }
    }

    private void fail(String reason) {
        if (!isStopped) {
            failure = reason;
            stop();
        }
    }

    private void endIfClosed() {
        if (isStopped && seats.numbers().isEmpty()) {
            ended.complete(Optional.ofNullable(failure));
        }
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
        boolean hadWritten = seen.hasWritten();
        if (answers.stream().noneMatch(Answer::isUnanswered)) {
            seat.hasLooked = seat.isConnected;
            if (seat.place != null) {
                pacer.onReply();
            }
        }
        seen.onAnswers(seat, round, answers, queuedMicros);
        refusals.onAnswers(round, answers);
        if (planner == checker) {
            judge(round, answers);
        }
        if (seen.hasWritten() && !hadWritten) {
            host.save();
        }
        checker.newestWrite().ifPresent(host::remember);
        turns.onAnswers();
        seat.isBusy = false;
        seat.readyMicros = clock.awakeMicros();
        if (seat.place == null && checker.hasTicket(seat.number)) {
            seats.endVisit(seat);
        }
        turns.give();
    }

    private void judge(Checker.Round round, List<Answer> answers) {
        if (seats.numbers().contains(round.session())) {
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
                    checker = new Checker(probes, seen.verdict, seats.numbers(), List.of());
                    seen.report(finding);
                });
    }
}
