package zabra.bench.canary;

import java.util.ArrayDeque;
import java.util.Optional;
import zabra.bench.canary.Probe.Action;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;

/**
 * Finds out whether a new state file has taken the place of a lost one. The name of a canary's
 * znode is {@code PLACE-RANDOM}, and all state files with one path have the same PLACE. Such a
 * znode of another canary proves a lost file, unless that canary still writes, on another machine.
 */
final class Predecessors {
    /** A canary writes more often, also at the lowest rate. */
    private static final long PATIENCE_MILLIS = 5_000;

    private final Probes probes;
    private final String parent;
    private final ArrayDeque<String> suspects = new ArrayDeque<>();
    private boolean isSeeking;
    private boolean hasListed;

    /** When the leader had made the write before the list, by its own clock. */
    private long listedMillis;

    Predecessors(Probes probes, boolean isSeeking) {
        this.probes = probes;
        this.isSeeking = isSeeking;
        parent = Paths.parent(probes.znode);
    }

    boolean isSeeking() {
        return isSeeking;
    }

    /** The request must follow a write, so that its answer is current. */
    Optional<Probe> plan() {
        if (!isSeeking) {
            return Optional.empty();
        }
        return Optional.of(
                hasListed
                        ? probes.of(Action.SIBLING, suspects.element())
                        : probes.of(Action.SIBLINGS, parent));
    }

    /** Returns a notice if the answer proves a lost file. */
    Optional<Event.Notice> judge(Answer write, Answer answer) {
        if (!isSeeking || !write.succeeded(Action.SET) || answer.isUnanswered()) {
            return Optional.empty();
        }
        Optional<Event.Notice> lost = Optional.empty();
        if (answer.action() == Action.SIBLINGS && !hasListed) {
            onList(write, answer);
        } else if (answer.probe().path().equals(suspects.peek())) {
            lost = onSuspect(write, answer);
        }
        isSeeking = !hasListed || !suspects.isEmpty();
        return lost;
    }

    /** A refused list has no names, and the canary reports the refusal. */
    private void onList(Answer write, Answer list) {
        String own = Paths.name(probes.znode);
        String place = own.substring(0, own.indexOf('-') + 1);
        list.content().names().stream()
                .filter(name -> name.startsWith(place) && !name.equals(own))
                .sorted()
                .forEach(name -> suspects.add(Paths.child(parent, name)));
        hasListed = true;
        listedMillis = write.stat().mtime();
    }

    private Optional<Event.Notice> onSuspect(Answer write, Answer suspect) {
        if (suspect.code() == ErrorCode.OK && suspect.stat().mzxid() > write.stat().czxid()) {
            suspects.remove();
        } else if (Math.abs(write.stat().mtime() - listedMillis) > PATIENCE_MILLIS) {
            suspects.clear();
            return Optional.of(
                    new Event.Notice(
                            suspect.origin().time(),
                            Gap.EARLIER_WRITES,
                            "An earlier canary has written "
                                    + suspect.probe().path()
                                    + ". Its state file had the same path, and is gone."));
        }
        return Optional.empty();
    }
}
