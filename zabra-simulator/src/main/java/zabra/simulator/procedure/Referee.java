package zabra.simulator.procedure;

import java.io.IOException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.simulator.procedure.Deployment.Excuse;
import zabra.simulator.procedure.Deployment.State;
import zabra.simulator.procedure.Verdict.Count;
import zabra.simulator.procedure.Verdict.Fault;

/**
 * Judges the differences between the two rules. Zabra must serve wherever ZooKeeper's rule serves,
 * and must have each write that this rule has there. A server's own excuse counts only if the disks
 * and the members bear it out.
 */
final class Referee {
    private final Deployment zabra;
    private final Deployment zooKeeper;
    private final Set<String> acknowledged = new TreeSet<>();
    private final Map<Count, Long> counts = new EnumMap<>(Count.class);

    /** What each of Zabra's servers last served from its present volume. */
    private final Map<Long, Set<String>> served = new TreeMap<>();

    /** The writes on disks that have stayed out, unless Zabra has served these writes since. */
    private final Set<String> stayedOut = new TreeSet<>();

    private Optional<Fault> fault = Optional.empty();

    Referee(Deployment zabra, Deployment zooKeeper) {
        this.zabra = zabra;
        this.zooKeeper = zooKeeper;
    }

    boolean hasFault() {
        return fault.isPresent();
    }

    void acknowledged(String write) {
        acknowledged.add(write);
    }

    void volumeChanged(long sid) {
        served.remove(sid);
    }

    /** The server's process is about to end. */
    void ending(long sid) throws IOException {
        look(sid);
    }

    private void look(long sid) throws IOException {
        State state = zabra.state(sid);
        if (state == State.IMOK && hasForeignDisk(sid)) {
            stayedOut.addAll(zabra.writes(sid));
        } else if (state == State.SERVING) {
            Set<String> now = zabra.writes(sid);
            Set<String> before = served.put(sid, now);
            if (before != null && !before.isEmpty() && !isStaging(before) && isStaging(now)) {
                fail(Count.TAKEOVER, "s%d had %s, and serves %s".formatted(sid, before, now));
            }
        }
    }

    /**
     * @param standard the servers that serve under ZooKeeper's rule
     * @param late whether Zabra was given more time
     */
    void compare(Set<Long> standard, boolean late) throws IOException {
        for (long sid = 1; sid <= Procedure.MACHINES; sid++) {
            look(sid);
        }
        Set<Long> serving = Comparison.in(zabra, State.SERVING);
        stayedOut.removeAll(servedBy(zabra));
        if (late && serving.containsAll(standard)) {
            note(Count.LATE);
        }
        for (long sid : standard) {
            Set<String> missing = new TreeSet<>(zooKeeper.writes(sid));
            missing.retainAll(acknowledged);
            if (serving.contains(sid)) {
                missing.removeAll(zabra.writes(sid));
            } else {
                explainOutage(sid);
                for (long other = 1; other <= Procedure.MACHINES; other++) {
                    missing.removeAll(zabra.writes(other));
                }
            }
            if (missing.removeAll(stayedOut)) {
                note(Count.FOREIGN);
                note(Count.WRITES_STAY_OUT);
            }
            if (!missing.isEmpty()) {
                fail(Count.LOSS, "s%d lacks %s; %s".formatted(sid, missing, describe()));
            }
        }
    }

    /** A server with data may lack its quorum because another server waits, or stays out. */
    private void explainOutage(long sid) throws IOException {
        if (zabra.state(sid) == State.IMOK) {
            Set<Long> concerned = new TreeSet<>(Set.of(sid));
            if (!hasServingQuorum(sid)) {
                zabra.excuse(sid).memberships().forEach(concerned::addAll);
            }
            concerned.retainAll(Comparison.in(zabra, State.IMOK));
            for (long each : concerned) {
                if (hasForeignDisk(each)) {
                    note(Count.FOREIGN);
                    return;
                } else if (waitsWithReason(each)) {
                    note(Count.WAIT);
                    return;
                }
            }
        }
        Count kind = haveOneList() ? Count.OUTAGE : Count.OUTAGE_WITH_OTHER_LISTS;
        fail(kind, "s%d; %s".formatted(sid, describe()));
    }

    /** Whether all running servers know the same members. */
    private boolean haveOneList() throws IOException {
        Set<List<Set<Long>>> lists = new HashSet<>();
        for (long sid = 1; sid <= Procedure.MACHINES; sid++) {
            if (zabra.state(sid) != State.DOWN) {
                lists.add(zabra.excuse(sid).memberships());
            }
        }
        return lists.size() <= 1;
    }

    /** Whether a quorum of the server's voters serves, and counts the server as a voter. */
    private boolean hasServingQuorum(long sid) throws IOException {
        Set<Long> hosts = new TreeSet<>();
        for (long other : Comparison.in(zabra, State.SERVING)) {
            if (lists(other, sid)) {
                hosts.add(other);
            }
        }
        return zabra.excuse(sid).memberships().stream().allMatch(each -> isQuorum(hosts, each));
    }

    private boolean waitsWithReason(long sid) throws IOException {
        Excuse excuse = zabra.excuse(sid);
        if (!excuse.abstains()) {
            return false;
        }
        for (long voter : excuse.awaited()) {
            if (zabra.state(voter) == State.DOWN && mayHaveOnlyCopy(voter)) {
                return true;
            }
        }
        for (long voter : excuse.awaited()) {
            if (zabra.state(voter) != State.DOWN && !lists(voter, sid)) {
                if (!writesBeside(sid).containsAll(zabra.writes(voter))) {
                    return true;
                } else if (zabra.state(voter) == State.SERVING) {
                    note(Count.WAIT_FOR_SERVER);
                    return true;
                }
            }
        }
        return false;
    }

    /** The writes of the running servers that count this one as a voter. */
    private Set<String> writesBeside(long sid) throws IOException {
        Set<String> writes = new TreeSet<>();
        for (long other = 1; other <= Procedure.MACHINES; other++) {
            if (zabra.state(other) != State.DOWN && lists(other, sid)) {
                writes.addAll(zabra.writes(other));
            }
        }
        return writes;
    }

    /** Whether a quorum of a known membership has this voter, and no running voter with data. */
    private boolean mayHaveOnlyCopy(long voter) throws IOException {
        Set<Long> unseen = Comparison.in(zabra, State.DOWN);
        Set<Long> running = Comparison.in(zabra, State.IMOK);
        for (long sid : running) {
            if (zabra.excuse(sid).abstains()) {
                unseen.add(sid);
            }
        }
        for (long sid : running) {
            for (Set<Long> voters : zabra.excuse(sid).memberships()) {
                if (voters.contains(voter) && isQuorum(unseen, voters)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean lists(long server, long voter) throws IOException {
        return zabra.excuse(server).memberships().stream().anyMatch(each -> each.contains(voter));
    }

    private static boolean isQuorum(Set<Long> some, Set<Long> voters) {
        return 2 * voters.stream().filter(some::contains).count() > voters.size();
    }

    /** Both trees must have znodes of clients, and must not have grown from one another. */
    private boolean hasForeignDisk(long sid) throws IOException {
        for (long other : zabra.excuse(sid).foreign()) {
            Set<String> own = zabra.writes(sid);
            Set<String> theirs = zabra.writes(other);
            boolean differ =
                    Collections.disjoint(own, theirs) || isStaging(own) != isStaging(theirs);
            if (differ && !own.isEmpty() && !theirs.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private static boolean isStaging(Set<String> writes) {
        return writes.contains(Step.Stage.WRITE);
    }

    private Set<String> servedBy(Deployment deployment) throws IOException {
        Set<String> writes = new TreeSet<>();
        for (long sid : Comparison.in(deployment, State.SERVING)) {
            writes.addAll(deployment.writes(sid));
        }
        writes.retainAll(acknowledged);
        return writes;
    }

    private String describe() throws IOException {
        StringBuilder text = new StringBuilder("the servers are:");
        for (long sid = 1; sid <= Procedure.MACHINES; sid++) {
            State state = zabra.state(sid);
            if (state != State.DOWN || !zabra.writes(sid).isEmpty()) {
                text.append(
                        "\n  s%d %s %s%s; with ZooKeeper's rule %s %s"
                                .formatted(
                                        sid,
                                        state,
                                        zabra.writes(sid),
                                        state == State.IMOK ? " " + zabra.excuse(sid) : "",
                                        zooKeeper.state(sid),
                                        zooKeeper.writes(sid)));
            }
        }
        return text.toString();
    }

    private void note(Count count) {
        counts.put(count, 1L);
    }

    private void fail(Count kind, String what) {
        fault = fault.or(() -> Optional.of(new Fault(kind, what)));
    }

    Verdict verdict() throws IOException {
        Set<String> ours = servedBy(zabra);
        Set<String> theirs = servedBy(zooKeeper);
        counts.put(Count.WRITES, (long) acknowledged.size());
        counts.put(Count.KEPT_BY_ZABRA, (long) ours.size());
        counts.put(Count.KEPT_BY_ZOOKEEPER, (long) theirs.size());
        if (!theirs.containsAll(ours)) {
            note(Count.ZABRA_KEEPS_MORE);
        }
        if (Comparison.in(zabra, State.IMOK).isEmpty()) {
            note(Count.ZABRA_SERVES);
        }
        if (Comparison.in(zooKeeper, State.IMOK).isEmpty()) {
            note(Count.ZOOKEEPER_SERVES);
        }
        return Verdict.of(fault, counts);
    }
}
