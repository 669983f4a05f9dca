package zabra.bench.canary;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import zabra.bench.canary.Probe.Action;
import zabra.protocol.Zxid;

/**
 * Checks the values of the znode that all sessions write. Its versions order the writes, so no rule
 * needs a clock. An unanswered write proves nothing, and may appear at any later version.
 */
final class ValueCheck {
    private static final int VERSIONS_KEPT = 1_024;
    private static final int WRITES_KEPT = 8;

    /** So many unanswered writes of the earlier run may still take effect. */
    private static final int LATE_WRITES_MAX = 32;

    /** The data of a new znode, or of any run. */
    private static final Pattern OF_A_CANARY = Pattern.compile("(\\w+ \\d+)?");

    private final Probes probes;
    private final Verdict verdict;
    private final SequencedMap<Integer, Answer> byVersion = new LinkedHashMap<>();
    private final SequencedMap<String, Answer> byData = new LinkedHashMap<>();
    private final Map<Integer, Answer> lastSeen = new HashMap<>();
    private final Map<Integer, Answer> lastRead = new HashMap<>();

    /** Acknowledged writes with rising versions. */
    private final ArrayDeque<Answer> writes = new ArrayDeque<>();

    private int firstOwnVersion = Integer.MAX_VALUE;
    private int lateWrites;

    ValueCheck(Probes probes, Verdict verdict, List<Write> remembered) {
        this.probes = probes;
        this.verdict = verdict;
        for (Write write : remembered) {
            writes.add(Answer.of(write, probes.znode));
            byVersion.put(write.version(), writes.getLast());
        }
    }

    /** The acknowledged write with the highest version. */
    @Nullable Answer newest() {
        return writes.peekLast();
    }

    List<Write> lastWrites() {
        return writes.stream().map(Answer::toWrite).toList();
    }

    /** Whether the answer is about a znode that has taken the place of the canary's. */
    boolean isOfAnotherZnode(Answer answer) {
        return !writes.isEmpty() && writes.getLast().stat().czxid() != answer.stat().czxid();
    }

    /**
     * @param floor the {@link #newest} write when the requests were sent
     */
    void judge(int session, @Nullable Answer floor, List<Answer> answers) {
        for (Answer answer : answers) {
            if (answer.succeeded(Action.SET) && !isOfAnotherZnode(answer)) {
                onWrite(floor, answer);
            }
        }
        Answer sync = null;
        for (Answer answer : answers) {
            boolean isRead = answer.succeeded(Action.GET) && !writes.isEmpty();
            if (answer.succeeded(Action.SYNC)) {
                sync = answer;
            } else if ((isRead || answer.succeeded(Action.SET)) && !isOfAnotherZnode(answer)) {
                onValue(session, answer);
                if (isRead) {
                    onRead(session, answer);
                }
                if (isRead && sync != null && floor != null) {
                    onReadAfterSync(floor, sync, answer);
                }
            }
        }
    }

    /** Judges a read that has followed a transaction of its session, so that it is current. */
    void onCurrentRead(Answer floor, Answer barrier, Answer read) {
        verdict.check(
                Guarantee.WRITE_KEPT,
                read.version() > floor.version()
                        || (read.version() == floor.version() && read.data().equals(floor.data())),
                "A write was acknowledged, but a read behind a later transaction lacks it.",
                floor,
                barrier,
                read);
        if (!isOwn(floor) && !isOwn(read) && read.version() - floor.version() > LATE_WRITES_MAX) {
            verdict.disturbed(
                    Gap.EARLIER_WRITES,
                    read,
                    probes.znode
                            + " has many writes that the state file does not know. The file is an"
                            + " old copy, or another canary uses a copy of it.");
        }
    }

    private void onWrite(@Nullable Answer floor, Answer write) {
        Answer other = byVersion.get(write.version());
        Answer earlier = other != null && other.action() == Action.SET ? other : floor;
        if (earlier != null) {
            verdict.check(
                    Guarantee.WRITE_KEPT,
                    write.version() > earlier.version(),
                    "A write was acknowledged, but a later write did not get a higher version.",
                    earlier,
                    write);
        }
        firstOwnVersion = Math.min(firstOwnVersion, write.version());
        if (writes.isEmpty() || write.version() > writes.getLast().version()) {
            writes.add(write);
        }
        if (writes.size() > WRITES_KEPT) {
            writes.remove();
        }
    }

    private void onValue(int session, Answer value) {
        boolean isWrite = value.action() == Action.SET;
        Answer same = byVersion.get(value.version());
        if (same != null) {
            verdict.check(
                    Guarantee.SAME_DATA,
                    same.data().equals(value.data()) && same.stat().mzxid() == value.stat().mzxid(),
                    "One version of the znode has two values.",
                    same,
                    value);
        }
        if (same == null && !isOwn(value) && value.version() > firstOwnVersion) {
            lateWrites++;
        }
        if (same == null || isWrite) {
            keep(byVersion, value.version(), value);
        }
        Answer first = isOwn(value) ? keep(byData, value.data(), value) : null;
        if (first != null) {
            verdict.check(
                    Guarantee.WRITE_ONCE,
                    first.version() == value.version(),
                    "The canary sent this data once, but two versions have it. If an import or an"
                        + " undo has just written the znode back, the servers are not to blame.",
                    first,
                    value);
        }
        Answer before = lastSeen.put(session, value);
        if (before != null) {
            verdict.check(
                    Guarantee.SESSION_ORDER,
                    value.version() >= before.version() + (isWrite ? 1 : 0),
                    "A later request of a session shows an earlier state.",
                    before,
                    value);
        }
    }

    private static <K> @Nullable Answer keep(SequencedMap<K, Answer> recent, K key, Answer value) {
        if (recent.size() > VERSIONS_KEPT) {
            recent.pollFirstEntry();
        }
        return recent.put(key, value);
    }

    private boolean isOwn(Answer value) {
        return value.data().startsWith(probes.run + " ");
    }

    /** A watch fires once, also across a reconnect, and before a read shows the change. */
    private void onRead(int session, Answer read) {
        Answer watching = lastRead.put(session, read);
        if (watching != null && read.version() > watching.version()) {
            verdict.check(
                    Guarantee.WATCH_FIRES,
                    read.notified() >= watching.probe().serial(),
                    "The first read set a watch. The second read shows a change, but no event"
                            + " came.",
                    watching,
                    read);
        }
        if (lateWrites > LATE_WRITES_MAX || !OF_A_CANARY.matcher(read.data()).matches()) {
            verdict.disturbed(
                    Gap.FOREIGN_WRITE,
                    read,
                    "Somebody else has written to "
                            + probes.znode
                            + ", perhaps a canary with a copy of this state file.");
        }
    }

    /**
     * ZooKeeper's leader answers a sync alone, also if it has been replaced. So only a server that
     * shows the epoch of the write must show the write.
     */
    private void onReadAfterSync(Answer floor, Answer sync, Answer read) {
        if (Zxid.epoch(read.stat().mzxid()) >= Zxid.epoch(floor.stat().mzxid())) {
            verdict.check(
                    Guarantee.SYNC_CURRENT,
                    read.version() >= floor.version(),
                    "A write was acknowledged before the sync was sent, but the read lacks it.",
                    floor,
                    sync,
                    read);
        }
    }

    /** The session has ended, or a server has refused it something and may hide events, too. */
    void forget(int session) {
        lastSeen.remove(session);
        lastRead.remove(session);
    }
}
