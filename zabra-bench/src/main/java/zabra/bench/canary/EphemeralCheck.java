package zabra.bench.canary;

import java.util.ArrayList;
import java.util.List;
import zabra.bench.canary.Probe.Action;
import zabra.protocol.Zxid;

/**
 * Checks that the tickets of a session go when the session ends.
 *
 * <p>After an acknowledged close they must be gone at once. A session that the canary has only left
 * gets a full timeout from each new leader, and from each late packet. So only the time counts in
 * which one leader has acknowledged writes without a pause, and three timeouts must pass.
 */
final class EphemeralCheck {
    private static final long STEP_MICROS_MAX = 1_000_000;
    private static final long MARGIN_MICROS = 10_000_000;

    /** A session that had a ticket. {@code end} is its close, with or without a reply. */
    record Left(int session, Answer end, long steadyMicros, long timeoutMicros) {}

    /** The sessions that were left when a list was requested. */
    record Due(List<Left> all, List<Left> overdue) {}

    private final Probes probes;
    private final Verdict verdict;
    private final List<Left> left = new ArrayList<>();
    private long steadyMicros;
    private long disturbedMicros;
    private long writtenMicros;
    private long epoch;

    EphemeralCheck(Probes probes, Verdict verdict) {
        this.probes = probes;
        this.verdict = verdict;
    }

    void onLeft(int session, Answer end, long timeoutMicros) {
        left.add(new Left(session, end, steadyMicros, timeoutMicros));
    }

    void onWrite(Answer write, long nowMicros) {
        steadyMicros += Math.min(nowMicros - writtenMicros, STEP_MICROS_MAX);
        writtenMicros = nowMicros;
        if (Zxid.epoch(write.stat().mzxid()) != epoch) {
            epoch = Zxid.epoch(write.stat().mzxid());
            onDisconnected();
        }
    }

    /** A single server keeps its epoch when it restarts. */
    void onDisconnected() {
        disturbedMicros = steadyMicros;
    }

    Due due() {
        return new Due(List.copyOf(left), left.stream().filter(this::isOverdue).toList());
    }

    private boolean isOverdue(Left session) {
        long passed = steadyMicros - Math.max(session.steadyMicros(), disturbedMicros);
        return session.end().succeeded(Action.CLOSE)
                || passed > 3 * session.timeoutMicros() + MARGIN_MICROS;
    }

    /** The list must follow the write in one session. */
    void judge(Due due, Answer write, Answer list) {
        for (Left session : due.all()) {
            boolean isGone =
                    Ticket.in(list, probes.run).stream()
                            .noneMatch(ticket -> ticket.session() == session.session());
            if (isGone || due.overdue().contains(session)) {
                left.remove(session);
                String tickets = probes.run + "-" + session.session() + "-";
                verdict.check(
                        Guarantee.EPHEMERAL_ENDS,
                        isGone,
                        (session.end().succeeded(Action.CLOSE)
                                        ? "A session was closed"
                                        : "A session was silent for three timeouts of one leader")
                                + ", but its ephemeral is still there. Its name begins with "
                                + tickets,
                        session.end(),
                        write,
                        list);
            }
        }
    }
}
