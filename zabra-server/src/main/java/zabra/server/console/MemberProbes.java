package zabra.server.console;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import zabra.consensus.quorum.Member;
import zabra.network.client.SrvrClient;
import zabra.network.tls.Certificates;
import zabra.peer.port.Clock;
import zabra.protocol.WordAnswer;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.ServerConfig;
import zabra.server.reports.Survey;
import zabra.server.status.ServerStatus;

/**
 * Asks the members for their state with {@code srvr}, which ZooKeeper answers too. It asks only
 * while a page is open, and at most once a second. Thread-safe.
 */
final class MemberProbes {
    private static final long PERIOD_MILLIS = 1_000;

    /** What a member said at a moment. The numbers are -1 if it does not serve. */
    record State(String mode, long zxid, int connections, long requests, long millis) {
        static final State LOOKING = new State("looking", -1, -1, -1, -1);
        static final State UNKNOWN = new State("unknown", -1, -1, -1, -1);
        static final State SILENT = new State("silent", -1, -1, -1, -1);
    }

    private final ServerStatus status;
    private final Clock clock;
    private final SrvrClient client;
    private final boolean securePort;

    private Set<Long> asked = Set.of();
    private CompletableFuture<Map<Long, State>> round;
    private long roundMillis;

    MemberProbes(ServerConfig config, ServerStatus status, Certificates certificates, Clock clock) {
        this.status = status;
        this.clock = clock;
        this.securePort =
                config.tls().securePort().isListening()
                        && (!config.clientPort().isListening()
                                || isLoopback(config.clientPort().host()));
        boolean tls = securePort || !config.tls().clientPort().takesPlain();
        this.client = new SrvrClient(config.tls().clients().filter(_ -> tls).map(certificates::of));
    }

    private static boolean isLoopback(String host) {
        return !host.isEmpty() && new PeerAddress(host, 1).isLoopback();
    }

    /** The state of this server. */
    State own() {
        return status.isServing()
                ? new State(
                        status.mode(),
                        status.lastZxid(),
                        status.connectionCount(),
                        status.packetsReceived(),
                        clock.monotonicMillis())
                : State.LOOKING;
    }

    /** The state of each member, after two seconds at most. */
    synchronized CompletableFuture<Map<Long, State>> ask(Map<Long, Member> members) {
        if (round == null
                || clock.monotonicMillis() - roundMillis >= PERIOD_MILLIS
                || !asked.equals(members.keySet())) {
            roundMillis = clock.monotonicMillis();
            asked = members.keySet();
            Member leader = members.get(status.member().orElseThrow().leaderId());
            round = Survey.start(() -> survey(members, leader));
        }
        return round;
    }

    /** The leader answers first, so that the time between two answers does not look like lag. */
    private Map<Long, State> survey(Map<Long, Member> members, Member leader) {
        State first = leader == null ? State.SILENT : probeBriefly(leader);
        return Survey.askEach(
                members.keySet(),
                sid -> members.get(sid).equals(leader) ? first : probeBriefly(members.get(sid)));
    }

    private State probeBriefly(Member member) {
        return Survey.within(PERIOD_MILLIS, State.SILENT, () -> probe(member));
    }

    private State probe(Member member) {
        if (member.sid() == status.serverId()) {
            return own();
        }
        return address(member)
                .map(known -> client.ask(known).map(this::parse).orElse(State.SILENT))
                .orElse(State.UNKNOWN);
    }

    private State parse(String text) {
        WordAnswer answer = new WordAnswer(text);
        long requests = answer.number("Received").orElse(-1);
        long connections = answer.number("Connections").orElse(-1);
        if (!answer.mode().matches("[a-z-]+")
                || answer.zxid().isEmpty()
                || requests < 0
                || connections < 0) {
            return answer.isNotServing() ? State.LOOKING : State.UNKNOWN;
        }
        // One of the connections is ours.
        return new State(
                answer.mode(),
                answer.zxid().getAsLong(),
                Math.clamp(connections - 1, 0, Integer.MAX_VALUE),
                requests,
                clock.monotonicMillis());
    }

    /**
     * Where a member serves clients. If its line names no port, a member on another host probably
     * has the same port as this one.
     */
    Optional<PeerAddress> address(Member member) {
        PeerAddress quorum = member.endpoints().getFirst().quorumAddress();
        Optional<PeerAddress> named = securePort ? member.secureClient() : member.client();
        if (named.isPresent()) {
            boolean usable =
                    !named.get().isWildcard() && (!named.get().isLoopback() || quorum.isLoopback());
            return usable ? named : Optional.of(new PeerAddress(quorum.host(), named.get().port()));
        }
        int port = securePort ? status.secureClientPort() : status.clientPort();
        boolean sharesHost =
                quorum.isLoopback()
                        || status.member().orElseThrow().membership().members().values().stream()
                                .anyMatch(other ->
                                        other.sid() != member.sid()
                                                && other.endpoints()
                                                        .getFirst()
                                                        .host()
                                                        .equals(quorum.host()));
        return port < 0 || sharesHost
                ? Optional.empty()
                : Optional.of(new PeerAddress(quorum.host(), port));
    }
}
