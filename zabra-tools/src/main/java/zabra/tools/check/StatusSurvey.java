package zabra.tools.check;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import zabra.consensus.quorum.Membership;
import zabra.server.reports.Assessment;
import zabra.server.reports.MemberStatus;
import zabra.server.reports.MemberStatus.Mode;
import zabra.server.reports.Survey;
import zabra.tools.connect.Connector;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.Members;
import zabra.tools.connect.ServerAddress;
import zabra.tools.connect.ServerProbe;
import zabra.tools.data.DataLocation;

/** Finds and asks all members for {@code zabra status}. It needs no quorum. */
public final class StatusSurvey {
    private final Connector connector;
    private final Optional<DataLocation> local;

    /**
     * @param local a member on this machine, which asks the servers that refuse this command
     */
    public StatusSurvey(Connector connector, Optional<DataLocation> local) {
        this.local = local;
        this.connector = connector;
    }

    /**
     * @param given at least one server
     * @param configured the members in a {@code zoo.cfg}, in case no server tells them
     */
    public Assessment run(
            List<ServerAddress> given, Optional<Membership> configured, Set<String> accepted) {
        List<ServerProbe> probes = new ArrayList<>(ask(given));
        Optional<Membership> members = told(probes).or(() -> configured);
        if (members.isEmpty()) {
            return Assessment.of(
                    members, probes.stream().map(ServerProbe::status).toList(), accepted);
        }
        probes.addAll(ask(missing(members.get(), probes)));
        // The first server may have missed a change, or have a wildcard for its own host.
        Membership newest = told(probes).orElse(members.get());
        probes.addAll(ask(missing(newest, probes)));
        return Assessment.of(Optional.of(newest), statuses(newest, probes), accepted);
    }

    private List<ServerProbe> ask(List<ServerAddress> targets) {
        return Survey.askAll(targets, target -> ServerProbe.forStatus(target, connector, local));
    }

    /** The leader's members, or else the newest. */
    private static Optional<Membership> told(List<ServerProbe> probes) {
        return probes.stream()
                .filter(probe -> probe.membership().isPresent())
                .max(
                        Comparator.comparing((ServerProbe probe) -> probe.status().leads())
                                .thenComparingLong(
                                        probe -> probe.membership().orElseThrow().version()))
                .flatMap(ServerProbe::membership);
    }

    /** The members that were not asked yet, as far as their addresses are known. */
    private List<ServerAddress> missing(Membership members, List<ServerProbe> probes) {
        Endpoints endpoints =
                new Endpoints(
                        List.of(probes.getFirst().target().address()),
                        connector,
                        List.of(),
                        Optional.empty());
        List<ServerAddress> targets = new ArrayList<>();
        Members.addresses(members, endpoints)
                .forEach((sid, address) -> {
                    if (probes.stream().noneMatch(probe -> covers(probe, sid, address))) {
                        targets.add(new ServerAddress(OptionalLong.of(sid), address, false));
                    }
                });
        return targets;
    }

    private static boolean covers(ServerProbe probe, long sid, InetSocketAddress address) {
        return number(probe) == sid
                || (probe.target().sid().equals(OptionalLong.of(sid))
                        && probe.target().address().equals(address));
    }

    /** The id that a server reports, or else the one that is expected there; -1 for neither. */
    private static long number(ServerProbe probe) {
        return (probe.isOtherServer() ? probe.sid() : probe.id()).orElse(-1);
    }

    private static List<MemberStatus> statuses(Membership members, List<ServerProbe> probes) {
        long leaderZxid =
                probes.stream()
                        .map(ServerProbe::status)
                        .filter(MemberStatus::leads)
                        .mapToLong(MemberStatus::zxid)
                        .findFirst()
                        .orElse(-1);
        SortedMap<Long, MemberStatus> servers = new TreeMap<>();
        List<MemberStatus> nameless = new ArrayList<>();
        for (ServerProbe probe : probes) {
            long zxid = probe.firstZxid().orElse(-1);
            // The server may have answered before the leader did.
            boolean askAgain = probe.serves() && zxid < leaderZxid;
            MemberStatus server =
                    probe.status(number(probe), askAgain ? probe.zxid().orElse(zxid) : zxid);
            if (server.sid() < 0 || server.mode() == Mode.ELSEWHERE) {
                nameless.add(server);
            }
            if (server.sid() >= 0 && server.mode() != Mode.ELSEWHERE) {
                servers.merge(
                        server.sid(), server, (one, other) -> one.hasAnswered() ? one : other);
            }
        }
        return withAllMembers(members, servers, nameless);
    }

    /**
     * @param nameless servers that have not said which member they are
     */
    private static List<MemberStatus> withAllMembers(
            Membership members, Map<Long, MemberStatus> servers, List<MemberStatus> nameless) {
        nameless.removeIf(one ->
                servers.values().stream().anyMatch(known -> known.address().equals(one.address())));
        List<Long> unasked =
                members.members().keySet().stream()
                        .filter(sid -> !servers.containsKey(sid))
                        .toList();
        // If they are all in one state, it does not matter which of them is which member.
        boolean matches =
                nameless.size() == unasked.size()
                        && nameless.stream().map(MemberStatus::mode).distinct().count() == 1;
        String addresses =
                nameless.stream().map(MemberStatus::address).collect(Collectors.joining(" or "));
        for (long sid : unasked) {
            servers.put(
                    sid,
                    matches
                            ? MemberStatus.of(sid, addresses, nameless.getFirst().mode(), "")
                            : MemberStatus.of(sid, "?", Mode.UNKNOWN, "its address is unknown"));
        }
        List<MemberStatus> all = new ArrayList<>(servers.values());
        if (!matches) {
            nameless.stream().filter(one -> one.mode() == Mode.ELSEWHERE).forEach(all::add);
        }
        return all;
    }
}
