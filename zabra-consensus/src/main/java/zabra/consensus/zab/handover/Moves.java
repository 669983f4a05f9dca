package zabra.consensus.zab.handover;

import static zabra.consensus.zab.handover.StepDown.NEVER;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import zabra.consensus.zab.handover.Leader.Learner;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.QuorumMessage.HandOver.Cause;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;

/**
 * Decides whether a leader that could go on hands over, for an administrator or for a preference.
 * The handover begins only when the {@link Probes} of all members have succeeded. Until then
 * nothing has changed, so a refusal harms nobody.
 */
final class Moves {
    /** A move that waits for the probes. */
    private record Asked(Cause cause, boolean dryRun, Consumer<MoveAnswer> answer) {}

    private final Server server;
    private final StepDown stepDown;
    private final Successors successors;
    private final Probes probes;

    /** The reasons against a preference that operators have been told. */
    private final List<MoveAnswer> reported = new ArrayList<>();

    /** Null if no move waits. */
    private Asked asked;

    private long nextPreferenceAt = Long.MIN_VALUE;

    /** Whether an administrator has chosen this leader. It then ignores the preferences. */
    private boolean chosen;

    Moves(Server server, StepDown stepDown, Successors successors, Probes probes, boolean chosen) {
        this.server = server;
        this.stepDown = stepDown;
        this.successors = successors;
        this.probes = probes;
        this.chosen = chosen;
    }

    boolean isChosen() {
        return chosen;
    }

    /** An administrator wants that server to lead. The request replaces a move that waits. */
    void ask(MoveLeader request, Consumer<MoveAnswer> answer) {
        answer(new MoveAnswer(MoveVerdict.BUSY, server.sid()));
        long sid = request.successor();
        MoveAnswer verdict = check(sid);
        if (verdict.verdict() == MoveVerdict.POSSIBLE) {
            probe(List.of(successors.find(sid)), new Asked(Cause.CHOICE, request.dryRun(), answer));
        } else {
            chosen |= verdict.verdict() == MoveVerdict.LEADS && !request.dryRun();
            answer.accept(verdict);
        }
    }

    /** Probes the steady followers with a higher preference, once a minute at most. */
    void checkPreference() {
        if (chosen || asked != null || server.now() < nextPreferenceAt || stepDown.isBusy()) {
            return;
        }
        List<Learner> better = successors.preferred();
        if (better.isEmpty()) {
            return;
        }
        long best = better.getFirst().sid();
        MoveAnswer verdict = check(best);
        if (verdict.verdict() == MoveVerdict.POSSIBLE) {
            nextPreferenceAt = server.now() + Preferences.STEADY_MILLIS;
            probe(better, new Asked(Cause.PREFERENCE, false, answer -> report(best, answer)));
        } else {
            report(best, verdict);
        }
    }

    /** Tells operators each reason once. */
    private void report(long preferred, MoveAnswer answer) {
        MoveAnswer reason = new MoveAnswer(answer.verdict(), answer.server());
        boolean refused =
                switch (answer.verdict()) {
                    case POSSIBLE, BUSY, NO_LEADER -> false;
                    default -> true;
                };
        if (refused && !reported.contains(reason)) {
            reported.add(reason);
            server.effects().leaderStays(preferred, answer);
        }
    }

    private MoveAnswer check(long sid) {
        if (stepDown.isBusy()) {
            return new MoveAnswer(MoveVerdict.BUSY, server.sid());
        }
        return sid == server.sid() ? new MoveAnswer(MoveVerdict.LEADS, sid) : successors.check(sid);
    }

    /** A first connection with TLS or Kerberos may need longer than a short tick. */
    private void probe(List<Learner> candidates, Asked move) {
        asked = move;
        probes.begin(candidates, true, Math.max(server.ticks(1), 2_000));
    }

    /** When {@link #decide} is due. */
    long nextMillis() {
        return asked == null ? NEVER : probes.endsAt();
    }

    /** The round of probes has ended. */
    void decide() {
        long sid = probes.ranked().getFirst();
        MoveAnswer verdict = check(sid);
        if (verdict.verdict() == MoveVerdict.POSSIBLE) {
            verdict = probes.obstacles(sid).stream().findFirst().orElse(verdict);
        }
        if (verdict.verdict() == MoveVerdict.POSSIBLE && !asked.dryRun()) {
            stepDown.beginMove(successors.find(sid), asked.cause());
        }
        answer(verdict);
    }

    /** Answers the move that waits, if there is one. */
    void answer(MoveAnswer verdict) {
        Asked move = asked;
        asked = null;
        if (move != null) {
            move.answer().accept(verdict);
        }
    }
}
