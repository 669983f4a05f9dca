package zabra.bench.canary;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import zabra.bench.canary.Probe.Action;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;

/**
 * Says which requests a session sends next, and judges their answers. It is pure, and its memory is
 * bounded. After a finding its knowledge is wrong, so the canary replaces it.
 */
final class Checker {
    /** Versions and sequence numbers are signed 32-bit numbers. */
    private static final int COUNTER_MAX = 2_000_000_000;

    private static final List<Action> LOCK = List.of();

    /** Each session goes through these rounds. Each round writes, so it also shows an outage. */
    private static final List<List<Action>> ROUNDS =
            List.of(
                    List.of(Action.SYNC, Action.GET, Action.SET),
                    List.of(Action.SET, Action.GET),
                    LOCK,
                    List.of(Action.GET, Action.SET),
                    List.of(Action.SET, Action.SET, Action.GET),
                    LOCK);

    /** The turn at which a session works on the lock. */
    static final int LOCK_TURN = ROUNDS.indexOf(LOCK);

    /**
     * Requests that a session sends at once, and what was known before they were sent. Only that
     * knowledge may be demanded of the answers.
     */
    record Round(
            int session,
            List<Probe> probes,
            @Nullable Answer floor,
            EphemeralCheck.Due due,
            @Nullable AbsenceCheck absence) {}

    private final Probes probes;
    private final Verdict verdict;
    private final Set<Integer> open;
    private final ValueCheck values;
    private final LockCheck lock;
    private final EphemeralCheck ephemerals;
    private @Nullable AbsenceCheck absence;
    private boolean isWornOut;

    /**
     * @param open the numbers of the sessions that the canary uses. The caller keeps them current
     */
    Checker(Probes probes, Verdict verdict, Set<Integer> open, List<Write> remembered) {
        this.probes = probes;
        this.verdict = verdict;
        this.open = open;
        values = new ValueCheck(probes, verdict, remembered);
        lock = new LockCheck(probes, verdict, open);
        ephemerals = new EphemeralCheck(probes, verdict);
    }

    static boolean syncsAt(long turn) {
        return ROUNDS.get((int) (turn % ROUNDS.size())).contains(Action.SYNC);
    }

    /** A session has only one round at a time. {@code turn} chooses among the kinds. */
    Round begin(int session, long turn) {
        return round(session, plan(session, turn));
    }

    /** A single write, with a request of the caller behind it. The checker must be steady. */
    Round beginWrite(int session, Optional<Probe> behind) {
        return round(
                session, Stream.concat(Stream.of(probes.of(Action.SET)), behind.stream()).toList());
    }

    /**
     * The first round on a new connection. A write would raise the version, and could hide a loss
     * from the next run. So this round changes nothing. The checker must be steady.
     */
    Round beginLook(int session) {
        Probe barrier = probes.of(Action.BARRIER, Paths.child(probes.znode, "none"));
        return round(session, List.of(barrier, probes.of(Action.GET)));
    }

    private Round round(int session, List<Probe> requests) {
        return new Round(session, requests, values.newest(), ephemerals.due(), absence);
    }

    /** Whether the znode has a known write, and is not missing. */
    boolean isSteady() {
        return values.newest() != null && absence == null;
    }

    private List<Probe> plan(int session, long turn) {
        if (absence != null) {
            return absence.plan();
        }
        if (values.newest() == null) {
            return List.of(
                    probes.of(Action.CREATE, Paths.parent(probes.znode)),
                    probes.of(Action.CREATE),
                    probes.of(Action.SET));
        }
        List<Action> actions = ROUNDS.get((int) (turn % ROUNDS.size()));
        return actions.isEmpty() ? lock.plan(session) : actions.stream().map(probes::of).toList();
    }

    /** The answers are in the order of the requests. Findings go to the verdict. */
    void judge(Round round, List<Answer> answers, long nowMicros) {
        if (round.absence() != null) {
            round.absence().judge(round.session(), answers, open, nowMicros);
            return;
        }
        if (hasPassedBarrier(answers) && round.floor() != null) {
            judgeLook(round.floor(), answers.getFirst(), answers.getLast(), nowMicros);
        }
        Answer write = null;
        for (Answer answer : answers) {
            if (answer.succeeded(Action.SET) && !values.isOfAnotherZnode(answer)) {
                write = answer;
            } else if (lacksTheZnode(answer) && round.floor() != null && absence == null) {
                absence = new AbsenceCheck(probes, verdict, round.floor(), answer, nowMicros);
            } else if (answer.code() == ErrorCode.NOAUTH) {
                values.forget(round.session());
            }
        }
        values.judge(round.session(), round.floor(), answers);
        lock.judge(round.session(), answers, write != null);
        if (write != null) {
            isWornOut = write.version() > COUNTER_MAX;
            ephemerals.onWrite(write, nowMicros);
            if (answers.getLast().succeeded(Action.LIST)) {
                ephemerals.judge(round.due(), write, answers.getLast());
            }
        }
    }

    /** Whether the ensemble has executed the first request of a {@link #beginLook look}. */
    static boolean hasPassedBarrier(List<Answer> answers) {
        Answer first = answers.getFirst();
        return first.action() == Action.BARRIER && first.code() == ErrorCode.NONODE;
    }

    private void judgeLook(Answer floor, Answer barrier, Answer read, long nowMicros) {
        if (read.code() == ErrorCode.OK && !values.isOfAnotherZnode(read)) {
            values.onCurrentRead(floor, barrier, read);
        } else if ((read.code() == ErrorCode.OK || read.code() == ErrorCode.NONODE)
                && absence == null) {
            absence = new AbsenceCheck(probes, verdict, floor, read, nowMicros);
        }
    }

    /** A read may miss the znode on a server that lags. A write may not. */
    private static boolean lacksTheZnode(Answer answer) {
        return answer.action() == Action.SET
                && (answer.code() == ErrorCode.OK || answer.code() == ErrorCode.NONODE);
    }

    /** The first answer that keeps the canary from its work, and that no check explains. */
    static Optional<Answer> refusal(Round round, List<Answer> answers) {
        boolean creates = round.floor() == null;
        // A parent that exists may refuse the create with NOAUTH, too.
        int skipped = creates && answers.get(1).code() != ErrorCode.NONODE ? 1 : 0;
        ErrorCode expected = creates ? ErrorCode.NODEEXISTS : ErrorCode.NONODE;
        return answers.stream()
                .skip(skipped)
                .takeWhile(answer -> !answer.isUnanswered())
                .filter(answer ->
                        answer.action() != Action.EXISTS && answer.action() != Action.MEMBERS)
                .filter(answer -> answer.code() != ErrorCode.OK && answer.code() != expected)
                .findFirst();
    }

    /** The client of a session has ended. {@code end} says whether a server has confirmed that. */
    void onLeft(int session, Answer end, long timeoutMicros) {
        if (lock.hasTicket(session)) {
            ephemerals.onLeft(session, end, timeoutMicros);
        }
        lock.forget(session);
        values.forget(session);
    }

    void onDisconnected() {
        ephemerals.onDisconnected();
    }

    /** The run ends. */
    void finish() {
        if (absence != null) {
            absence.conclude();
        }
    }

    /** Whether the znode is gone, and the checker still looks for the reason. */
    boolean missesZnode() {
        return absence != null;
    }

    boolean hasTicket(int session) {
        return lock.hasTicket(session);
    }

    /** Whether the version of the znode is about to overflow. */
    boolean isWornOut() {
        return isWornOut;
    }

    Optional<Write> newestWrite() {
        return Optional.ofNullable(values.newest()).map(Answer::toWrite);
    }

    List<Write> lastWrites() {
        return values.lastWrites();
    }
}
