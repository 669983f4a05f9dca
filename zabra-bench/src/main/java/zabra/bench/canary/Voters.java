package zabra.bench.canary;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import zabra.bench.canary.Probe.Action;
import zabra.protocol.ErrorCode;

/**
 * Compares the voters of the ensemble with the servers that the canary reaches. The first byte of a
 * session's id tells which server has made the session, whatever its name is.
 */
final class Voters {
    private static final String CONFIG = "/zookeeper/config";
    private static final int CREATOR_SHIFT = 56;
    private static final long CREATOR_MASK = 0xff;

    private final int addresses;
    private final Function<String, Optional<Set<Long>>> parser;
    private final Map<String, Long> creators = new TreeMap<>();

    /** Empty for a single server, and before the first answer of this run. */
    private Set<Long> ids = Set.of();

    private int count;
    private boolean isDue = true;

    /** Empty unless the last attempt to read the voters has failed. */
    private String problem = "";

    /**
     * @param known the number of voters in the last run, or 0
     */
    Voters(int addresses, int known, Function<String, Optional<Set<Long>>> parser) {
        this.addresses = addresses;
        this.parser = parser;
        count = known;
    }

    void onSession(String address, long session) {
        creators.put(address, session >>> CREATOR_SHIFT);
    }

    void askAgain() {
        isDue = true;
    }

    Optional<Probe> plan(Probes probes) {
        return isDue ? Optional.of(probes.of(Action.MEMBERS, CONFIG)) : Optional.empty();
    }

    void judge(Answer answer) {
        if (answer.action() != Action.MEMBERS || answer.isUnanswered()) {
            return;
        }
        isDue = false;
        boolean isRead = answer.code() == ErrorCode.OK;
        Optional<Set<Long>> voters = isRead ? parser.apply(answer.data()) : Optional.empty();
        problem = voters.isPresent() ? "" : isRead ? "the text is invalid" : answer.code().name();
        ids = voters.orElse(ids);
        count = voters.isPresent() ? Math.max(1, ids.size()) : count;
    }

    int count() {
        return count;
    }

    /** Whether the canary has the number of voters, or knows why not. */
    boolean hasAsked() {
        return count > 0 || !problem.isEmpty();
    }

    /** An address that has not answered yet may be that of any voter. */
    private long reached() {
        if (ids.isEmpty()) {
            return addresses;
        }
        long known = ids.stream().filter(id -> creators.containsValue(id & CREATOR_MASK)).count();
        return Math.min(addresses, known + addresses - creators.size());
    }

    boolean areMissed() {
        return reached() < count;
    }

    /** Why the canary cannot speak for the whole ensemble, if it cannot. */
    Optional<String> gap() {
        if (areMissed()) {
            return Optional.of(
                    ("The ensemble has %s voters, and the canary reaches only %s. The result covers"
                                    + " what a client with this --server sees. For more, name one"
                                    + " address for each server.")
                            .formatted(count, reached()));
        }
        if (!problem.isEmpty()) {
            return Optional.of("It cannot read the voters in " + CONFIG + ": " + problem + ".");
        }
        return count == 0 ? Optional.of("No server has named the voters.") : Optional.empty();
    }
}
