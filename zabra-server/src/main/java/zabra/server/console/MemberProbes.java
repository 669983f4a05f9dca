package zabra.server.console;

import java.util.List;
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
import zabra.server.reports.MemberStatus;
import zabra.server.reports.MemberStatus.Counters;
import zabra.server.reports.MemberStatus.Mode;
import zabra.server.reports.Survey;
import zabra.server.status.ServerStatus;

/**
 * Asks the members for their state with {@code srvr}, which ZooKeeper answers too. It asks only
 * while a page is open, and at most once a second. Thread-safe.
 */
final class MemberProbes {
    private static final long PERIOD_MILLIS = 1_000;

    private final ServerStatus status;
    private final Clock clock;
    private final SrvrClient client;
    private final boolean securePort;

    private Set<Long> asked = Set.of();
    private CompletableFuture<List<MemberStatus>> round;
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

    /** The status of each member, after two seconds at most. */
    synchronized CompletableFuture<List<MemberStatus>> ask(Map<Long, Member> members) {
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
    private List<MemberStatus> survey(Map<Long, Member> members, Member leader) {
        MemberStatus first = leader == null ? null : probeBriefly(leader);
        return Survey.askAll(
                members.values(), one -> one.equals(leader) ? first : probeBriefly(one));
    }

    private MemberStatus probeBriefly(Member member) {
        return Survey.within(
                PERIOD_MILLIS, withoutReport(member, Mode.SILENT), () -> probe(member));
    }

    private MemberStatus probe(Member member) {
        if (member.sid() == status.serverId()) {
            return status.isServing()
                    ? serving(
                            member,
                            status.mode(),
                            status.lastZxid(),
                            status.connectionCount(),
                            status.packetsReceived())
                    : withoutReport(member, Mode.SEARCHING);
        }
        Optional<PeerAddress> address = address(member);
        return address.flatMap(client::ask)
                .map(text -> parse(member, text))
                .orElseGet(() ->
                        withoutReport(member, address.isPresent() ? Mode.SILENT : Mode.UNKNOWN));
    }

    private MemberStatus parse(Member member, String text) {
        WordAnswer answer = new WordAnswer(text);
        long requests = answer.number("Received").orElse(-1);
        long connections = answer.number("Connections").orElse(-1);
        if (!answer.mode().matches("[a-z-]+")
                || answer.zxid().isEmpty()
                || requests < 0
                || connections < 0) {
            return withoutReport(member, answer.isNotServing() ? Mode.SEARCHING : Mode.UNKNOWN);
        }
        // One of the connections is ours.
        int others = Math.clamp(connections - 1, 0, Integer.MAX_VALUE);
        return serving(member, answer.mode(), answer.zxid().getAsLong(), others, requests);
    }

    private MemberStatus serving(
            Member member, String role, long zxid, int connections, long requests) {
        Counters counters = new Counters(connections, requests, clock.monotonicMillis());
        return new MemberStatus(
                member.sid(), place(member), Mode.of(role), role, zxid, counters, "", "", false);
    }

    private MemberStatus withoutReport(Member member, Mode mode) {
        return MemberStatus.of(member.sid(), place(member), mode, "");
    }

    /** A member's client address, or else its host. */
    private String place(Member member) {
        return address(member)
                .map(PeerAddress::toString)
                .orElse(member.endpoints().getFirst().host());
    }

    /**
     * Where a member serves clients. If its line names no port, a member on another host probably
     * has the same port as this one.
     */
    private Optional<PeerAddress> address(Member member) {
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
