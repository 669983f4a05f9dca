package zabra.admin.survey;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.survey.MemberStatus.Mode;

/** Says which answer is which member's. It has no side effects. */
public final class Roster {

    private static final int LAST_BYTE = 0xff;

    /**
     * What a command has found at one client address.
     *
     * @param expected the member whose line leads to the address
     * @param reported the id that the server has told. A session tells only its last byte
     */
    public record Sighting(OptionalLong expected, OptionalLong reported, MemberStatus status) {

        /** Whether another server than the expected one has answered. */
        public boolean isOtherServer() {
            return expected.isPresent()
                    && reported.isPresent()
                    && !isSame(expected.getAsLong(), reported.getAsLong());
        }

        /** Whose answer this is; empty if neither the address nor the server tells. */
        public OptionalLong owner(Set<Long> members) {
            if (reported.isEmpty() || (expected.isPresent() && !isOtherServer())) {
                return expected;
            }
            long told = reported.getAsLong();
            return OptionalLong.of(
                    members.stream().filter(sid -> isSame(sid, told)).findFirst().orElse(told));
        }
    }

    private Roster() {}

    /** Whether a server has told this id, or its last byte. That byte differs for all members. */
    public static boolean isSame(long sid, long reported) {
        return sid == reported || (sid & LAST_BYTE) == reported;
    }

    /**
     * Returns one status for each member, and for each other server that has a known id, in the
     * order of the ids. Standalone servers follow. No answer counts for two members.
     *
     * @param sightings of two equally good ones, the first counts
     * @param unasked why a member without a sighting was not asked
     */
    public static List<MemberStatus> match(
            Set<Long> members, List<Sighting> sightings, LongFunction<String> unasked) {
        SortedMap<Long, MemberStatus> servers = new TreeMap<>();
        List<MemberStatus> nameless = new ArrayList<>();
        Map<Long, String> misaddressed = new TreeMap<>();
        for (Sighting each :
                sightings.stream().sorted(Comparator.comparingInt(Roster::rank)).toList()) {
            OptionalLong owner = each.owner(members);
            String address = each.status.address();
            if (owner.isEmpty()) {
                nameless.add(each.status);
            } else if (isAmbiguous(each, sightings)) {
                misaddressed.put(owner.getAsLong(), "several members have the address " + address);
            } else {
                servers.putIfAbsent(owner.getAsLong(), each.status.withId(owner.getAsLong()));
            }
            if (each.isOtherServer()) {
                misaddressed.put(
                        each.expected.getAsLong(),
                        "server " + owner.getAsLong() + " answers at " + address);
            }
        }
        nameless.removeIf(one ->
                servers.values().stream().anyMatch(known -> known.address().equals(one.address())));
        List<Long> missing =
                Stream.concat(members.stream(), misaddressed.keySet().stream())
                        .distinct()
                        .filter(sid -> !servers.containsKey(sid))
                        .toList();
        // If they are all in one state, it does not matter which of them is which member.
        boolean matches =
                nameless.size() == missing.size()
                        && nameless.stream().map(MemberStatus::mode).distinct().count() == 1;
        for (long sid : missing) {
            String why = misaddressed.containsKey(sid) ? misaddressed.get(sid) : unasked.apply(sid);
            servers.put(
                    sid,
                    matches
                            ? oneOf(sid, nameless)
                            : MemberStatus.of(sid, MemberStatus.NO_ADDRESS, Mode.UNKNOWN, why));
        }
        return Stream.concat(
                        servers.values().stream(),
                        nameless.stream().filter(one -> !matches && one.mode() == Mode.ELSEWHERE))
                .toList();
    }

    private static int rank(Sighting sighting) {
        if (sighting.reported.isPresent()) {
            return 0;
        }
        return sighting.status.hasAnswered() ? 1 : 2;
    }

    /** Whether a server without a known id serves at the address of several members. */
    public static boolean isAmbiguous(Sighting one, List<Sighting> all) {
        return one.reported.isEmpty()
                && one.status.serves()
                && all.stream()
                        .anyMatch(other ->
                                other.expected.isPresent()
                                        && !other.expected.equals(one.expected)
                                        && other.status.address().equals(one.status.address()));
    }

    private static MemberStatus oneOf(long sid, List<MemberStatus> alike) {
        return alike.size() == 1
                ? alike.getFirst().withId(sid)
                : MemberStatus.of(
                        sid,
                        alike.stream()
                                .map(MemberStatus::address)
                                .collect(Collectors.joining(" or ")),
                        alike.getFirst().mode(),
                        "");
    }
}
