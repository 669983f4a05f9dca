package zabra.admin.verdict;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.consensus.quorum.Majority;
import zabra.consensus.quorum.Membership;

/**
 * Which failures some voters survive, also with groups and weights.
 *
 * @param voters those that serve, or all for a look at the configuration
 */
public record Tolerance(Membership members, Set<Long> voters) {
    /** With groups, every set of failures is tried. So the count ends here. */
    private static final int SEARCHED_MAX = 4;

    /** As if all voters served. */
    public static Tolerance of(Membership members) {
        return new Tolerance(members, members.voters());
    }

    /** How many voters may fail, whichever they are. */
    int failures() {
        if (members.quorums() instanceof Majority) {
            return Math.max(0, voters.size() - members.voters().size() / 2 - 1);
        }
        int count = 0;
        while (count < SEARCHED_MAX && survivesAny(count + 1, List.copyOf(voters), Set.of())) {
            count++;
        }
        return count;
    }

    private boolean survivesAny(int more, List<Long> candidates, Set<Long> failed) {
        if (more == 0) {
            return survives(failed);
        }
        for (int i = 0; i < candidates.size(); i++) {
            Set<Long> next = new TreeSet<>(failed);
            next.add(candidates.get(i));
            if (!survivesAny(more - 1, candidates.subList(i + 1, candidates.size()), next)) {
                return false;
            }
        }
        return true;
    }

    boolean survives(Collection<Long> failed) {
        Set<Long> left = new TreeSet<>(voters);
        left.removeAll(failed);
        return members.quorums().containsQuorum(left);
    }

    /** The voters without which the others are no quorum. */
    private List<Long> needed() {
        return voters.stream().filter(sid -> !survives(Set.of(sid))).sorted().toList();
    }

    /** A warning if one server can stop the ensemble. */
    public Optional<Finding> singleServer() {
        if (needed().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                FindingKind.ENSEMBLE_FRAGILE
                        .found(
                                "One server can stop the ensemble. Nobody is served while "
                                        + either("server", needed())
                                        + " is down.",
                                members.voters().size() < 3
                                        ? FindingKind.ENSEMBLE_FRAGILE.advice()
                                        : "Change the weights and groups, so that every server can"
                                                + " be outvoted.")
                        .of(needed()));
    }

    static String either(String noun, Collection<?> items) {
        return (items.size() == 1 ? "" : "one of the ") + Findings.named(noun, items, "or");
    }

    /**
     * Whether a whole zone may fail. Empty if {@link #singleServer} says all that is known.
     *
     * @param zones by server id, of the servers that name one
     */
    public Optional<Finding> zones(Map<Long, String> zones) {
        Map<String, List<Long>> byZone = new TreeMap<>();
        for (long sid : new TreeSet<>(voters)) {
            byZone.computeIfAbsent(zones.getOrDefault(sid, ""), _ -> new ArrayList<>()).add(sid);
        }
        List<Long> unnamed = byZone.remove("");
        byZone.values().removeIf(sids -> sids.size() == 1 || survives(sids));
        if (!byZone.isEmpty()) {
            return Optional.of(
                    FindingKind.ENSEMBLE_ZONE.found(
                            "One zone can stop the ensemble. Nobody is served while "
                                    + either("zone", byZone.keySet())
                                    + " is down."));
        }
        if (!needed().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                unnamed == null
                        ? FindingKind.ENSEMBLE_ZONE.fine("Any one zone may fail.")
                        : FindingKind.ENSEMBLE_ZONE_UNKNOWN.found(
                                "It is unknown whether a zone may fail: no zone is known for "
                                        + Findings.named("server", unnamed, "and")
                                        + "."));
    }
}
