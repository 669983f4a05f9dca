package zabra.server.selfcheck.verdict;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import zabra.admin.operations.Operations;
import zabra.admin.reports.ServerFacts;
import zabra.admin.survey.ClientAddresses;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.admin.survey.MemberStatus.Obstacle;
import zabra.admin.survey.ReportSource;
import zabra.admin.survey.Roster;
import zabra.admin.survey.Roster.Sighting;
import zabra.admin.survey.Survey;
import zabra.admin.verdict.Judge;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.client.ElectionPorts;
import zabra.network.client.SrvrClient;
import zabra.network.tls.Certificates;
import zabra.peer.port.Clock;
import zabra.protocol.WordAnswer;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.ServerConfig;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ServerStatus;

/**
 * Asks the members for their state: Zabra at its quorum port for its facts, and ZooKeeper and older
 * releases with {@code srvr}. As in the commands, {@link ClientAddresses} says where to ask, and
 * {@link Roster} says whose answer has come. The console, the metric of the findings, the wait
 * before a stop and the scaling share it. Thread-safe.
 */
public final class MemberProbes {
    /** Callers share an answer for this long. */
    private static final long PERIOD_MILLIS = 250;

    /** A member that takes longer counts as late. Its question goes on until it fails. */
    private static final long PATIENCE_MILLIS = 1_000;

    /** A member that was silent so recently does not delay the others again. */
    private static final int SILENCE_MILLIS = 6_000;

    /** The leader answers first, so that the time between two answers does not look like lag. */
    private static final long HEAD_START_MILLIS = 100;

    /** ZooKeeper logs each connection to its election port, so an open port is left alone. */
    private static final long ELECTION_PORT_PAUSE_MILLIS = 15_000;

    /** One question to a member, and what a caller gets while that question runs. */
    private record Probe(
            long millis,
            CompletableFuture<Optional<Sighting>> answer,
            CompletableFuture<Optional<Sighting>> inTime) {
        Optional<Sighting> await() {
            return answer.isDone() ? answer.join() : inTime.join();
        }
    }

    private final ServerStatus status;
    private final ReportSource members;
    private final long ownId;
    private final Clock clock;
    private final Supplier<SrvrClient> client;
    private final boolean securePort;
    private final Map<Long, Probe> probes = new HashMap<>();

    /** The members whose last answer had facts. */
    private final Set<Long> withFacts = ConcurrentHashMap.newKeySet();

    /** The client port that each member has told last. */
    private final Map<Long, Integer> toldPorts = new ConcurrentHashMap<>();

    /** When the election port of each member was last found open. */
    private final Map<Long, Long> runningMillis = new ConcurrentHashMap<>();

    public MemberProbes(
            Supplier<ServerConfig> config,
            ServerStatus status,
            long ownId,
            ReportSource members,
            Certificates certificates,
            Clock clock) {
        this.status = status;
        this.ownId = ownId;
        this.members = members;
        this.clock = clock;
        this.securePort =
                config.get().tls().securePort().isListening()
                        && (!config.get().clientPort().isListening()
                                || isLoopback(config.get().clientPort().host()));
        this.client =
                () ->
                        new SrvrClient(
                                config.get()
                                        .tls()
                                        .clients()
                                        .filter(_ ->
                                                securePort
                                                        || !config.get()
                                                                .tls()
                                                                .clientPort()
                                                                .takesPlain())
                                        .map(certificates::of));
    }

    private static boolean isLoopback(String host) {
        return !host.isEmpty() && new PeerAddress(host, 1).isLoopback();
    }

    /** Judges the answers that have come after about a second. */
    public Judge judge() {
        return judge(Probe::await);
    }

    /**
     * Waits until each question has ended, so that a frozen member counts as down, and not as late.
     */
    public Judge judgeAllAnswers() {
        return judge(probe -> probe.answer.join());
    }

    /** The other voters that run as single servers, and have transactions. */
    public Set<Long> singleServersWithData() {
        Membership all = status.member().orElseThrow().membership();
        Map<Long, CompletableFuture<Optional<String>>> asked = new HashMap<>();
        for (Member other : all.members().values()) {
            if (other.sid() != ownId && all.isVoter(other.sid())) {
                Optional<PeerAddress> at = address(other, all);
                asked.put(other.sid(), Survey.start(() -> at.flatMap(client.get()::ask)));
            }
        }
        asked.values().removeIf(answer -> answer.join().filter(MemberProbes::isSingle).isEmpty());
        return Set.copyOf(asked.keySet());
    }

    private static boolean isSingle(String srvr) {
        WordAnswer answer = new WordAnswer(srvr);
        return answer.mode().equals("standalone") && answer.zxid().orElse(0) > 0;
    }

    private Judge judge(Function<Probe, Optional<Sighting>> result) {
        Optional<QuorumStatus> member = status.member();
        return Judge.of(
                member.map(QuorumStatus::membership),
                member.map(own -> ask(own, result)).orElseGet(() -> List.of(alone())));
    }

    private MemberStatus alone() {
        return facts(ownId)
                .map(facts -> MemberStatus.of(facts, "", clock.monotonicMillis()))
                .orElseGet(() -> MemberStatus.late(0, ""));
    }

    private List<MemberStatus> ask(
            QuorumStatus quorum, Function<Probe, Optional<Sighting>> result) {
        Membership all = quorum.membership();
        Member leader = all.members().get(quorum.leaderId());
        if (leader != null) {
            Survey.within(HEAD_START_MILLIS, Optional.empty(), recent(leader, all)::await);
        }
        List<Probe> asked =
                all.members().values().stream().map(member -> recent(member, all)).toList();
        return Roster.match(
                all.members().keySet(),
                asked.stream().flatMap(probe -> result.apply(probe).stream()).toList(),
                _ -> "its client address is unknown");
    }

    private synchronized Probe recent(Member member, Membership all) {
        long now = clock.monotonicMillis();
        Probe last = probes.get(member.sid());
        if (last != null && (!last.answer.isDone() || now - last.millis < PERIOD_MILLIS)) {
            return last;
        }
        CompletableFuture<Optional<Sighting>> answer = Survey.start(() -> probe(member, all));
        Optional<Sighting> silence =
                Optional.ofNullable(last)
                        .filter(before -> now - before.millis < SILENCE_MILLIS)
                        .flatMap(before -> before.answer.join())
                        .filter(before -> before.status().mode() == Mode.SILENT);
        MemberStatus late = MemberStatus.late(member.sid(), place(member));
        probes.put(
                member.sid(),
                new Probe(
                        now,
                        answer,
                        silence.isPresent()
                                ? CompletableFuture.completedFuture(silence)
                                : answer.copy()
                                        .completeOnTimeout(
                                                at(member, OptionalLong.empty(), late),
                                                PATIENCE_MILLIS,
                                                TimeUnit.MILLISECONDS)));
        return probes.get(member.sid());
    }

    private static Optional<Sighting> at(Member member, OptionalLong reported, MemberStatus seen) {
        return Optional.of(new Sighting(OptionalLong.of(member.sid()), reported, seen));
    }

    /** Empty if the member has no address at which this server can ask it. */
    private Optional<Sighting> probe(Member member, Membership all) {
        long sid = member.sid();
        boolean isOwn = sid == ownId;
        boolean expected = withFacts.contains(sid) || isOwn;
        // ZooKeeper's quorum port may never answer, and srvr needs time, too.
        Optional<ServerFacts> facts =
                expected
                        ? facts(sid)
                        : Survey.within(PATIENCE_MILLIS / 2, Optional.empty(), () -> facts(sid));
        String place = place(member);
        if (facts.isPresent()) {
            return at(
                    member,
                    OptionalLong.of(facts.get().sid()),
                    MemberStatus.of(facts.get(), place, clock.monotonicMillis()));
        }
        if (isOwn) {
            return at(member, OptionalLong.empty(), MemberStatus.late(sid, place));
        }
        Optional<PeerAddress> address = address(member, all);
        if (address.isEmpty() && !expected) {
            return isStopped(member)
                    ? at(member, OptionalLong.empty(), MemberStatus.stopped(sid))
                    : Optional.empty();
        }
        MemberStatus seen =
                address.map(client.get()::reply)
                        .map(reply -> status(sid, place, reply, expected))
                        .orElseGet(() ->
                                MemberStatus.of(
                                        sid,
                                        place,
                                        Mode.SILENT,
                                        "its quorum port is silent, and its client address is"
                                                + " unknown"));
        if (seen.isZooKeeper()) {
            withFacts.remove(sid);
        }
        boolean hasFacts = withFacts.contains(sid) || MemberStatus.hasFacts(seen.version());
        return at(
                member,
                OptionalLong.empty(),
                seen.hasAnswered() && hasFacts ? seen.with(Obstacle.LATE) : seen);
    }

    /** The obstacle tells the judge whether a silent member may still serve unseen. */
    private MemberStatus status(long sid, String place, SrvrClient.Reply reply, boolean expected) {
        MemberStatus silent = MemberStatus.of(sid, place, Mode.SILENT, reply.text());
        return switch (reply.end()) {
            case ANSWERED ->
                    expected && reply.text().isEmpty()
                            ? MemberStatus.of(
                                    sid, place, Mode.SILENT, place + " has closed the connection")
                            : MemberStatus.of(
                                    new WordAnswer(reply.text()), place, clock.monotonicMillis());
            case PORT_CLOSED -> silent.with(Obstacle.PORT_CLOSED);
            case SILENCE -> silent.with(Obstacle.SILENCE);
            case UNREACHABLE -> silent;
        };
    }

    private boolean isStopped(Member member) {
        long now = clock.monotonicMillis();
        Long running = runningMillis.get(member.sid());
        if (running != null && now - running < ELECTION_PORT_PAUSE_MILLIS) {
            return false;
        }
        boolean stopped = ElectionPorts.areClosed(member);
        if (!stopped) {
            runningMillis.put(member.sid(), now);
        }
        return stopped;
    }

    private Optional<ServerFacts> facts(long sid) {
        Optional<ServerFacts> facts = members.ask(sid, Operations.FACTS.call()).report();
        facts.ifPresent(_ -> withFacts.add(sid));
        facts.flatMap(told -> told.state().ports())
                .flatMap(ports -> ports.of(securePort))
                .ifPresent(port -> toldPorts.put(sid, port));
        return facts;
    }

    private int clientPort() {
        return securePort ? status.secureClientPort() : status.clientPort();
    }

    /**
     * A member that has told no port, and whose line names none, probably has that of this server.
     */
    private int clientPort(Member member) {
        return toldPorts.getOrDefault(member.sid(), Math.max(0, clientPort()));
    }

    private String place(Member member) {
        InetSocketAddress address = ClientAddresses.of(member, clientPort(member), securePort);
        if (member.sid() != ownId && isOwn(address, member)) {
            return MemberStatus.NO_ADDRESS;
        }
        return address.getPort() == 0 ? address.getHostString() : ClientAddresses.text(address);
    }

    /**
     * Empty if the address is unknown, or is that of this server, because {@code srvr} names no
     * server.
     */
    private Optional<PeerAddress> address(Member member, Membership all) {
        return Optional.ofNullable(
                        ClientAddresses.of(all, clientPort(member), securePort).get(member.sid()))
                .filter(at -> at.getPort() > 0 && !isOwn(at, member))
                .map(at -> new PeerAddress(at.getHostString(), at.getPort()));
    }

    /** Whether the guess for a member's address has led to this server. */
    private boolean isOwn(InetSocketAddress address, Member member) {
        return !toldPorts.containsKey(member.sid())
                && isLoopback(address.getHostString())
                && address.getPort() == clientPort()
                && !member.hasClientAddress();
    }
}
