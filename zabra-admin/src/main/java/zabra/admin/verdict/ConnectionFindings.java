package zabra.admin.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.ServerFacts.Connections;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus;

/**
 * Says whether the other servers could take the connections of one server. It assumes that each
 * client knows all servers, and that a server without these facts has room.
 */
record ConnectionFindings(EnsembleStatus status) {

    /** One finding for each limit that is too low. */
    List<Finding> all() {
        Tolerance tolerance = new Tolerance(status.membership(), status.servingVoters());
        Map<String, List<Long>> byLimit = new TreeMap<>();
        for (MemberStatus server : status.servers()) {
            if (server.serves() && tolerance.survives(Set.of(server.sid()))) {
                server.connections()
                        .flatMap(own -> exceededLimit(server.sid(), own))
                        .ifPresent(limit ->
                                byLimit.computeIfAbsent(limit, _ -> new ArrayList<>())
                                        .add(server.sid()));
            }
        }
        return byLimit.entrySet().stream()
                .map(each ->
                        FindingKind.CAPACITY_CONNECTIONS
                                .found(
                                        "If "
                                                + Tolerance.either("server", each.getValue())
                                                + " stops, some of its clients find no server. The"
                                                + " others would exceed "
                                                + each.getKey()
                                                + ".")
                                .of(each.getValue()))
                .toList();
    }

    private Optional<String> exceededLimit(long sid, Connections own) {
        List<Optional<Connections>> others =
                status.servers().stream()
                        .filter(one -> one.serves() && one.sid() != sid)
                        .map(MemberStatus::connections)
                        .toList();
        if (own.open() > room(others, other -> other.max() - other.open())) {
            return Optional.of("maxCnxns, or their limit of open files");
        }
        for (int i = 0; i < own.busiest().size(); i++) {
            int group = i;
            if (own.busiest().get(group)
                    > room(
                            others,
                            other ->
                                    Math.min(
                                            other.max() - other.open(),
                                            other.addressMax() - other.busiest().get(group)))) {
                return Optional.of("maxClientCnxns, their limit for one address");
            }
        }
        return Optional.empty();
    }

    private static long room(List<Optional<Connections>> servers, ToIntFunction<Connections> free) {
        return servers.stream()
                .mapToLong(one -> Math.max(0, one.map(free::applyAsInt).orElse(Integer.MAX_VALUE)))
                .sum();
    }
}
