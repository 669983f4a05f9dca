package zabra.tools.connect;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Operations;
import zabra.admin.reports.ServerFacts;
import zabra.admin.survey.ClientAddresses;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.Roster;
import zabra.admin.survey.Roster.Sighting;
import zabra.admin.survey.Route;
import zabra.admin.survey.Survey;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.client.ElectionPorts;

/**
 * One search for the members. It asks the client addresses by four-letter words, because a relay
 * may be frozen. Then a server that answers asks the members that have told too little. A session
 * is a write, so it comes last. One thread.
 */
final class MemberSearch {

    private static final int PORT_DEFAULT = 2181;

    /** The first server may have missed a change, or have a wildcard for its own host. */
    private static final int ROUNDS = 2;

    /** Facts, and the time of our clock at which they have arrived. */
    private record Relayed(ServerFacts facts, long wallMillis) {}

    private final Endpoints endpoints;
    private final Purpose purpose;
    private final Optional<LocalRoute> local;
    private final SessionPool sessions;
    private final boolean tls;

    /** The members that the caller has read after a sync. */
    private final Optional<Membership> committed;

    /** The facts of the local server, if they need no session. */
    private final Optional<ServerFacts> own;

    private final Map<ServerAddress, ServerProbe> probes = new LinkedHashMap<>();
    private final Map<Long, Relayed> relayed = new TreeMap<>();

    /** The members from which a relay has got no answer. */
    private final Set<Long> unanswered = ConcurrentHashMap.newKeySet();

    /** The members that a relay has asked in vain. */
    private final Set<Long> unreached = ConcurrentHashMap.newKeySet();

    MemberSearch(
            Endpoints endpoints,
            Purpose purpose,
            Optional<LocalRoute> local,
            SessionPool sessions,
            Optional<Membership> committed) {
        this.endpoints = endpoints;
        this.purpose = purpose;
        this.sessions = sessions;
        this.committed = committed;
        this.tls = endpoints.connector().usesTls();
        this.own = local.flatMap(MemberSearch::ownFacts);
        this.local = local.filter(LocalRoute::hasAnswered);
    }

    private static Optional<ServerFacts> ownFacts(LocalRoute route) {
        try {
            return Optional.of(route.call(Operations.FACTS.call()));
        } catch (AdminException e) {
            return Optional.empty();
        }
    }

    /**
     * @param newcomer a server that is no member yet
     */
    FoundMembers run(Optional<Member> newcomer) {
        if (own.filter(facts -> facts.members().isEmpty()).isPresent()
                && endpoints.configured().isEmpty()) {
            return alone(own.get());
        }
        List<ServerAddress> first = new ArrayList<>(purpose.isStatus() ? List.of() : lines());
        newcomer.ifPresent(server -> first.add(at(server, clientPort())));
        first.addAll(endpoints.given());
        ask(first);
        for (int round = 0; round < ROUNDS; round++) {
            ask(lines());
        }
        relay();
        askToldPorts();
        relayed.forEach((sid, told) ->
                probeOf(sid).ifPresent(probe -> probe.take(told.facts, told.wallMillis)));
        if (endpoints.mayLogIn()) {
            askInSessions(ServerProbe::hidesFacts);
        }
        unanswered.forEach(sid ->
                probeOf(sid).filter(ServerProbe::hidesFacts).ifPresent(ServerProbe::noteLate));
        askLaggingAgain();
        return new FoundMembers(
                members(),
                Survey.askAll(servers(), this::unlessStopped),
                probes.values().stream().distinct().toList());
    }

    /**
     * A member whose line has no client port may have an unknown address. If a relay has not
     * reached that member either, its election port shows whether it runs.
     */
    private MemberStatus unlessStopped(MemberStatus server) {
        return purpose != Purpose.CHECK
                        && server.mode() == MemberStatus.Mode.UNKNOWN
                        && unreached.contains(server.sid())
                        && members()
                                .map(all -> all.members().get(server.sid()))
                                .filter(member -> !member.hasClientAddress())
                                .filter(ElectionPorts::areClosed)
                                .isPresent()
                ? MemberStatus.stopped(server.sid())
                : server;
    }

    /** Only the status and the check need the client port of a standalone local server. */
    private FoundMembers alone(ServerFacts facts) {
        if (purpose.isStatus() || purpose == Purpose.CHECK) {
            ask(endpoints.given());
        }
        if (probes.isEmpty()) {
            return new FoundMembers(
                    Optional.empty(),
                    List.of(MemberStatus.of(facts, AdminClient.LOCAL, -1)),
                    List.of());
        }
        ServerProbe probe = probes.values().iterator().next();
        if (probe.hidesFacts()) {
            probe.take(facts, System.currentTimeMillis());
        }
        MemberStatus status = probe.status();
        return new FoundMembers(
                Optional.empty(),
                List.of(status.hasAnswered() ? status : status.withRelayed(facts)),
                List.of(probe));
    }

    /** The best known members, with the hosts that any server has named for wildcards. */
    private Optional<Membership> members() {
        List<ServerProbe> telling =
                probes.values().stream()
                        .filter(probe -> probe.membership().isPresent() && !probe.isStandalone())
                        .sorted(
                                Comparator.comparing(this::isGivenAndServes)
                                        .thenComparing(probe -> probe.status().leads())
                                        .thenComparingLong(
                                                probe -> probe.membership().orElseThrow().version())
                                        .reversed())
                        .toList();
        List<Membership> told = new ArrayList<>(committed.stream().toList());
        // A client address may lead to another ensemble. The local socket cannot.
        own.filter(facts -> facts.state().whyIdle().isEmpty())
                .flatMap(ServerFacts::membership)
                .ifPresent(told::add);
        telling.forEach(probe -> told.add(probe.membership().orElseThrow()));
        own.flatMap(ServerFacts::membership).ifPresent(told::add);
        relayed.values().forEach(each -> each.facts.membership().ifPresent(told::add));
        endpoints.configured().ifPresent(told::add);
        return told.stream()
                .reduce((best, other) ->
                        best.hasSameMembers(other) ? best.withHostsOf(other, -1) : best);
    }

    private boolean isGivenAndServes(ServerProbe probe) {
        return probe.status().serves()
                && endpoints.given().stream()
                        .anyMatch(each -> each.address().equals(probe.target().address()));
    }

    /** A standalone server at the address of a member. */
    private boolean isOutsider(ServerProbe probe) {
        return probe.isStandalone() && members().isPresent();
    }

    private Set<Long> ids() {
        Set<Long> ids =
                new TreeSet<>(members().map(all -> all.members().keySet()).orElse(Set.of()));
        own.filter(facts -> !facts.members().isEmpty() && purpose == Purpose.OPERATIONS)
                .ifPresent(facts -> ids.add(facts.sid()));
        return ids;
    }

    /** Where clients probably connect to a server whose line does not say it. */
    private int clientPort() {
        return endpoints.given().stream()
                .min(Comparator.comparing(each -> !each.isOwn()))
                .map(each -> each.address().getPort())
                .or(() -> own.flatMap(this::portOf))
                .orElse(PORT_DEFAULT);
    }

    private Optional<Integer> portOf(ServerFacts facts) {
        return facts.state().ports().flatMap(ports -> ports.of(tls));
    }

    /**
     * With only a data directory, the command has no certificate, and TLS ports would refuse it.
     */
    private boolean lacksTls() {
        return endpoints.given().isEmpty()
                && own.isPresent()
                && own.flatMap(this::portOf).isEmpty();
    }

    private ServerAddress at(Member server, int port) {
        return new ServerAddress(
                OptionalLong.of(server.sid()), ClientAddresses.of(server, port, tls), false);
    }

    /** The addresses in the server lines. A given address may be that of a load balancer. */
    private List<ServerAddress> lines() {
        if (purpose == Purpose.CHECK || lacksTls()) {
            return List.of();
        }
        List<ServerAddress> targets = new ArrayList<>();
        members()
                .ifPresent(all ->
                        ClientAddresses.of(all, clientPort(), tls)
                                .forEach((sid, address) -> {
                                    if (!purpose.isStatus() || probeOf(sid).isEmpty()) {
                                        targets.add(
                                                new ServerAddress(
                                                        OptionalLong.of(sid), address, false));
                                    }
                                }));
        return targets;
    }

    private void ask(List<ServerAddress> targets) {
        Map<InetSocketAddress, ServerProbe> asked = new HashMap<>();
        probes.forEach((target, probe) -> asked.put(target.address(), probe));
        probes.putAll(
                Survey.askEach(
                        targets,
                        target ->
                                asked.containsKey(target.address()) && purpose != Purpose.CHECK
                                        ? asked.get(target.address())
                                        : ServerProbe.byWords(
                                                target, endpoints.connector().sockets(), purpose)));
        askInSessions(this::needsSession);
    }

    private void askInSessions(Predicate<ServerProbe> needed) {
        Survey.askAll(
                probes.values().stream()
                        .distinct()
                        .filter(probe ->
                                probe.serves() && !probe.hadSession() && !isOutsider(probe))
                        .filter(needed)
                        .toList(),
                probe -> probe.askInSession(sessions, purpose));
    }

    private boolean needsSession(ServerProbe probe) {
        if (probe.hidesFacts()) {
            return local.isEmpty() && endpoints.mayLogIn();
        }
        if (purpose == Purpose.CHECK) {
            return probe.clockAheadMillis().isEmpty() || (local.isEmpty() && endpoints.mayLogIn());
        }
        if (probe.hasFacts() || probe.isStandalone()) {
            return false;
        }
        Sighting seen = probe.sighting(probe.target());
        boolean isAtItsLine =
                seen.expected().stream().anyMatch(ids()::contains)
                        && !Roster.isAmbiguous(seen, sightings());
        return (probe.sid().isEmpty() || probe.membership().isEmpty())
                && !(own.isPresent() && isAtItsLine);
    }

    private List<Sighting> sightings() {
        return probes.entrySet().stream()
                .map(each -> each.getValue().sighting(each.getKey()))
                .sorted(
                        Comparator.comparing(
                                each -> each.expected().isEmpty() || each.isOtherServer()))
                .toList();
    }

    private List<MemberStatus> matched() {
        return members().isEmpty()
                ? probes.values().stream().map(ServerProbe::status).toList()
                : Roster.match(ids(), sightings(), this::whyUnasked);
    }

    private List<MemberStatus> servers() {
        return matched().stream()
                .map(one ->
                        !one.hasAnswered() && relayed.containsKey(one.sid())
                                ? unlessOurFault(one).withRelayed(relayed.get(one.sid()).facts)
                                : one)
                .toList();
    }

    /**
     * A command uses the certificate files of the local server. While that server holds new files
     * back, a failed handshake says nothing about the member.
     */
    private MemberStatus unlessOurFault(MemberStatus silent) {
        boolean waits =
                own.flatMap(facts -> facts.state().ports())
                        .flatMap(ServerFacts.Ports::waitingFiles)
                        .orElse(false);
        boolean refused =
                silent.obstacle() == MemberStatus.Obstacle.HANGS_UP
                        || silent.obstacle() == MemberStatus.Obstacle.WRONG_CERTIFICATE;
        return tls && waits && refused
                ? MemberStatus.of(
                                silent.sid(),
                                MemberStatus.NO_ADDRESS,
                                MemberStatus.Mode.UNKNOWN,
                                "TLS fails with the new certificate files on this machine, which"
                                        + " the server does not use yet")
                        .with(MemberStatus.Obstacle.OWN_CERTIFICATE)
                : silent;
    }

    private String whyUnasked(long sid) {
        Membership all = members().orElseThrow();
        Member member = all.members().get(sid);
        if (member != null && ClientAddresses.isUnknown(member, all, tls)) {
            return "the line server." + sid + "=" + member + " names no host";
        }
        return lacksTls()
                ? "the client ports need other TLS settings, so give the zoo.cfg"
                : "its address is unknown";
    }

    /** The probe at which a member has answered. */
    private Optional<ServerProbe> probeOf(long sid) {
        FoundMembers found = new FoundMembers(members(), matched(), List.copyOf(probes.values()));
        return found.server(sid).flatMap(found::probe);
    }

    private void relay() {
        Set<Long> all =
                members().isEmpty() && local.isPresent()
                        ? Set.of(FoundMembers.STANDALONE_ID)
                        : ids();
        List<Long> lacking =
                all.stream()
                        .filter(sid -> probeOf(sid).map(ServerProbe::hidesFacts).orElse(true))
                        .toList();
        if (lacking.isEmpty()) {
            return;
        }
        relayRoute()
                .ifPresent(route ->
                        Survey.askEach(lacking, sid -> factsOf(route, sid))
                                .forEach((sid, facts) ->
                                        facts.ifPresent(told -> relayed.put(sid, told))));
    }

    /** Empty if only a stranger's session could ask. */
    private Optional<Route> relayRoute() {
        if (local.isPresent()) {
            return Optional.of(local.get());
        }
        if (sessions.accepted().isEmpty()
                && (purpose == Purpose.OPERATIONS || endpoints.connector().hasLogin())) {
            probes.values().stream()
                    .filter(probe -> probe.status().serves() && probe.hasFacts())
                    .findFirst()
                    .ifPresent(probe -> probe.askFactsIn(sessions));
        }
        return sessions.accepted().<Route>map(session -> session::relay);
    }

    private Optional<Relayed> factsOf(Route route, long sid) {
        try {
            return Optional.of(route.call(sid, Operations.FACTS.call()))
                    .filter(facts -> facts.sid() == sid || facts.members().isEmpty())
                    .map(facts -> new Relayed(facts, System.currentTimeMillis()));
        } catch (AdminException e) {
            if (e.kind() == AdminException.Kind.NO_ANSWER) {
                unanswered.add(sid);
            }
            if (!e.isRefusal()) {
                unreached.add(sid);
            }
            return Optional.empty();
        }
    }

    /** Replaces each guessed port that was wrong by the port that the member has told. */
    private void askToldPorts() {
        if (members().isEmpty()) {
            return;
        }
        Membership all = members().get();
        List<ServerAddress> told = new ArrayList<>();
        for (Member member : all.members().values()) {
            Relayed answer = relayed.get(member.sid());
            if (answer != null
                    && !member.hasClientAddress()
                    && !ClientAddresses.lacksHost(member, all)
                    && probeOf(member.sid()).isEmpty()) {
                portOf(answer.facts)
                        .map(port -> at(member, port))
                        .filter(target -> !probes.containsKey(target))
                        .ifPresent(told::add);
            }
        }
        told.forEach(
                target -> probes.keySet().removeIf(guessed -> guessed.sid().equals(target.sid())));
        ask(told);
    }

    /** A server may have answered before the leader did. */
    private void askLaggingAgain() {
        long leaderZxid =
                servers().stream()
                        .filter(MemberStatus::leads)
                        .mapToLong(MemberStatus::zxid)
                        .findFirst()
                        .orElse(-1);
        Survey.askAll(
                probes.values().stream()
                        .distinct()
                        .filter(probe ->
                                probe.status().serves()
                                        && probe.status().zxid() < leaderZxid
                                        && purpose != Purpose.OPERATIONS)
                        .toList(),
                probe -> {
                    probe.awaitZxid(leaderZxid);
                    return probe;
                });
    }
}
