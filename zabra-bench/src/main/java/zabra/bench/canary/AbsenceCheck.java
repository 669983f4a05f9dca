package zabra.bench.canary;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import zabra.bench.canary.Probe.Action;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;

/**
 * Finds out why a current request has not found the canary's znode. If a later write finds it, the
 * servers have different trees. Otherwise the parent tells: a delete raises its pzxid, and a loss
 * does not.
 */
final class AbsenceCheck {
    /** How long a server that does not answer delays the result. */
    private static final long PATIENCE_MICROS = 3_000_000;

    private final Probes probes;
    private final Verdict verdict;
    private final Answer newest;
    private final Answer absent;
    private final long sinceMicros;
    private final Set<Integer> asked = new TreeSet<>();
    private @Nullable Answer ancestor;
    private int rounds;

    AbsenceCheck(Probes probes, Verdict verdict, Answer newest, Answer absent, long nowMicros) {
        this.probes = probes;
        this.verdict = verdict;
        this.newest = newest;
        this.absent = absent;
        sinceMicros = nowMicros;
    }

    /** A refused write is a transaction, too. So the reads behind it are current. */
    List<Probe> plan() {
        String root = Paths.parent(probes.znode);
        return List.of(
                probes.of(Action.SET),
                probes.of(Action.EXISTS, root),
                probes.of(Action.EXISTS, Paths.parent(root)));
    }

    void judge(int session, List<Answer> answers, Set<Integer> open, long nowMicros) {
        Answer write = answers.getFirst();
        if (write.code() == ErrorCode.OK && write.stat().czxid() == newest.stat().czxid()) {
            verdict.check(
                    Guarantee.SAME_DATA,
                    false,
                    "One server lacks the znode, and another server still writes it afterwards."
                            + " Check that all servers belong to one ensemble.",
                    newest,
                    absent,
                    write);
        } else if (write.code() == ErrorCode.OK || write.code() == ErrorCode.NONODE) {
            Answer parent = answers.get(answers.get(1).code() == ErrorCode.NONODE ? 2 : 1);
            if (!parent.isUnanswered()) {
                ancestor = parent;
                asked.add(session);
            }
            boolean hasWaited = ++rounds > open.size() && nowMicros - sinceMicros > PATIENCE_MICROS;
            if (ancestor != null && (hasWaited || asked.containsAll(open))) {
                conclude();
            }
        }
    }

    /** Decides with the answers that have come. Without any, the next run decides. */
    void conclude() {
        if (ancestor == null) {
            return;
        }
        if (absent.code() == ErrorCode.NONODE && ancestor.code() == ErrorCode.OK) {
            verdict.check(
                    Guarantee.WRITE_KEPT,
                    ancestor.stat().pzxid() > newest.stat().mzxid(),
                    "The znode is gone, and nobody has deleted it. The servers have older data,"
                            + " or belong to another ensemble.",
                    newest,
                    absent,
                    ancestor);
        }
        verdict.disturbed(
                Gap.EARLIER_WRITES,
                absent,
                "Somebody has deleted "
                        + probes.znode
                        + ", or the servers have lost it. The canary creates it again.");
    }
}
