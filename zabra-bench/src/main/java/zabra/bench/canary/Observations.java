package zabra.bench.canary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import zabra.bench.canary.Probe.Action;
import zabra.protocol.ErrorCode;

/** Joins the parts that count and measure. They begin with the history of the earlier runs. */
final class Observations {
    private static final long SHOWN_PAUSE_MICROS = 1_000_000;

    /** A run is short if its rate allows fewer requests. A longer run has time for every check. */
    private static final long SHORT_RUN_REQUESTS = 5_000;

    final AwakeClock clock;
    final Verdict verdict = new Verdict();
    final Periods periods;
    final Voters voters;
    final Predecessors predecessors;
    final Outages outages;
    final Tally tally;

    private final Canary.Plan plan;
    private final Probes probes;
    private final Consumer<Event> events;
    private final Timeline timeline;
    private final Findings findings;
    private final History.Span start;

    /** Why the canary cannot speak for the whole ensemble, as it has last said. */
    private Optional<String> announced = Optional.empty();

    private boolean hasWritten;

    Observations(Canary.Plan plan, Probes probes, Host host, Consumer<Event> events) {
        History past = plan.past();
        this.plan = plan;
        this.probes = probes;
        this.events = events;
        clock = new AwakeClock(host, past.span());
        long resolutionMicros = Outages.OUTAGE_MICROS_MIN + Pacer.blindMicros(plan.rate());
        start = clock.span(Math.max(past.span().resolutionMillis(), resolutionMicros / 1_000));
        timeline = new Timeline(past.timeline());
        periods = new Periods(past.products(), plan.servers(), clock, events);
        voters = new Voters(plan.servers().size(), past.voters(), host::voters);
        predecessors = new Predecessors(probes, past.found().seeksPredecessor());
        outages =
                new Outages(
                        past.places(),
                        plan.servers(),
                        clock,
                        timeline,
                        periods,
                        voters::areMissed,
                        events);
        tally = new Tally(past.traffic(), clock, timeline, periods);
        findings = new Findings(past.found(), clock, verdict, host::save, events);
        if (past.hasBegun()) {
            timeline.mark(
                    Timeline.PAUSED, 1_000 * past.span().durationMillis(), clock.elapsedMicros());
        }
    }

    /** Whether a write of this run was acknowledged. */
    boolean hasWritten() {
        return hasWritten;
    }

    /** A request for the voters or the predecessors, if one is due. It must follow a write. */
    Optional<Probe> question() {
        return voters.plan(probes).or(predecessors::plan);
    }

    /**
     * Counts the answers of a round, and ends the wait of the seat's place if they show a write.
     *
     * @param queuedMicros how long the seat had waited for this turn
     */
    void onAnswers(Seat seat, Checker.Round round, List<Answer> answers, long queuedMicros) {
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
        boolean isServed = writes > 0 || isGone || Checker.hasPassedBarrier(answers);
        if (isServed && seat.place != null && !seat.isLeaving) {
            outages.onServed(seat.place, writes, seat.sentMicros, queuedMicros);
        }
    }

    void onPause(long micros) {
        if (micros >= SHOWN_PAUSE_MICROS) {
            timeline.mark(Timeline.PAUSED, clock.elapsedMicros() - micros, clock.elapsedMicros());
            events.accept(new Event.Paused(clock.wallMillis(), micros / 1_000));
        }
    }

    void onTick() {
        outages.onTick();
        // The user should not learn this only from the summary, after a week.
        Optional<String> unseen = voters.hasAsked() ? voters.gap() : Optional.empty();
        if (!unseen.equals(announced)) {
            announced = unseen;
            unseen.ifPresent(message -> events.accept(notice(Gap.ENSEMBLE, message)));
        }
        if (outages.takeBlindTime()) {
            report(
                    notice(
                            Gap.ENSEMBLE,
                            "For a time the canary's servers took no writes, and --server lacked"
                                    + " the other voters."));
        }
    }

    void report(Event finding) {
        if (finding instanceof Event.Broken) {
            periods.present().broken++;
            timeline.mark(Timeline.BROKEN, clock.elapsedMicros(), clock.elapsedMicros());
        }
        findings.report(finding);
    }

    Event.Notice notice(Gap gap, String message) {
        return new Event.Notice(clock.wallMillis(), gap, message);
    }

    /**
     * @param isCurrent whether a session has seen the present data, and its server still answers
     * @param awaitsProducts whether the servers have yet to answer the question for their products
     */
    Summary summary(Checker checker, boolean isCurrent, boolean awaitsProducts) {
        History.Span span = clock.span(start.resolutionMillis());
        History.Found found = findings.stored(predecessors.isSeeking());
        List<String> unchecked =
                outages.servers.stream()
                        .filter(each -> !each.hasWritten())
                        .map(each -> each.name)
                        .toList();
        long durationMillis = span.durationMillis() - start.durationMillis();
        long awakeMillis = durationMillis - (span.pausedMillis() - start.pausedMillis());
        List<Event.Notice> faults = faults(checker, isCurrent, found, unchecked);
        List<Event.Notice> pending = pending(found);
        boolean isShort = plan.rate() * awakeMillis < 1_000 * SHORT_RUN_REQUESTS;
        return new Summary(
                span,
                new Summary.Run(
                        durationMillis,
                        awakeMillis,
                        found.proofs().isEmpty() && (awaitsProducts || awaitsCheck(checker, found)),
                        isShort && faults.isEmpty() && !pending.isEmpty(),
                        plan.remembered().reversed().stream().findFirst(),
                        checker.lastWrites(),
                        unchecked),
                tally.summary(),
                found,
                Stream.concat(faults.stream(), pending.stream()).toList(),
                limits(found),
                outages.summary(),
                periods.running(),
                periodsSoFar());
    }

    private boolean awaitsCheck(Checker checker, History.Found found) {
        if (outages.servers.stream().anyMatch(each -> !each.hasWritten() && !each.isOut())) {
            return true;
        }
        boolean isRefused = found.gaps().stream().anyMatch(each -> each.gap() == Gap.REFUSED);
        return outages.ensemble.hasWritten()
                && !isRefused
                && (checker.missesZnode()
                        || predecessors.isSeeking()
                        || !voters.hasAsked()
                        || !neverChecked(found).isEmpty());
    }

    private static List<String> neverChecked(History.Found found) {
        return found.guarantees().stream()
                .filter(each -> each.checks() == 0)
                .map(each -> '"' + each.guarantee().text() + '"')
                .toList();
    }

    /** The gaps that have a cause outside the canary. Those that stay come first. */
    private List<Event.Notice> faults(
            Checker checker, boolean isCurrent, History.Found found, List<String> unchecked) {
        List<Event.Notice> gaps = new ArrayList<>(found.gaps());
        gaps.removeIf(each -> each.gap() == Gap.ENSEMBLE);
        if (!unchecked.isEmpty()) {
            String servers = String.join(", ", unchecked);
            gaps.add(
                    notice(
                            Gap.SERVERS,
                            "In this run no write was acknowledged at " + servers + "."));
        }
        if (checker.missesZnode()) {
            gaps.add(
                    notice(Gap.LAST_WRITES, plan.znode() + " is gone, and the reason is unknown."));
        } else if (!isCurrent) {
            gaps.add(notice(Gap.LAST_WRITES, "No server takes the canary's writes now."));
        }
        return gaps;
    }

    /** The gaps with which each new canary begins. */
    private List<Event.Notice> pending(History.Found found) {
        List<Event.Notice> gaps = new ArrayList<>();
        if (predecessors.isSeeking()) {
            gaps.add(notice(Gap.EARLIER_WRITES, "Its search for a lost state file has not ended."));
        }
        if (!neverChecked(found).isEmpty()) {
            String guarantees = String.join(", ", neverChecked(found));
            gaps.add(notice(Gap.GUARANTEES, "No reply has tested " + guarantees + " yet."));
        }
        return gaps;
    }

    private List<Event.Notice> limits(History.Found found) {
        return Stream.concat(
                        voters.gap().map(message -> notice(Gap.ENSEMBLE, message)).stream(),
                        found.gaps().stream().filter(each -> each.gap() == Gap.ENSEMBLE))
                .toList();
    }

    private List<Summary.Period> periodsSoFar() {
        return periods.summary(outages.ensemble.openMillis(), outages.application.openMillis());
    }

    History history() {
        List<Summary.Place> places = outages.summary().all();
        List<String> names = places.stream().map(Summary.Place::place).toList();
        return new History(
                clock.span(start.resolutionMillis()),
                tally.stored(),
                findings.stored(predecessors.isSeeking()),
                places,
                voters.count(),
                periods.stored(periodsSoFar()),
                timeline.stored(names::contains));
    }
}
