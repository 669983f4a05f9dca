package zabra.server.console;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import zabra.consensus.quorum.Member;
import zabra.network.client.SrvrClient;
import zabra.network.tls.Certificates;
import zabra.peer.port.Clock;
import zabra.protocol.WordAnswer;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.ServerConfig;
import zabra.server.control.Caller;
import zabra.server.control.Dispatcher;
import zabra.server.monitoring.QuorumStatus;
import zabra.server.monitoring.ServerStatus;
import zabra.server.operations.Operations;
import zabra.server.reports.ServerFacts;
import zabra.server.survey.MemberStatus;
import zabra.server.survey.MemberStatus.Counters;
import zabra.server.survey.MemberStatus.Mode;
import zabra.server.survey.Survey;

/**
 * Asks the members for their state: Zabra at its quorum port for its facts, and ZooKeeper and older
 * releases with {@code srvr}. It asks only while a page is open. Thread-safe.
 */
final class MemberProbes {
    /** Pages share an answer for this long. */
    private static final long PERIOD_MILLIS = 250;

    /** A member that takes longer counts as silent. */
    private static final long PATIENCE_MILLIS = 1_000;

    /** A member that was silent so recently does not delay the others again. */
    private static final int SILENCE_MILLIS = 2_500;

    /** The leader answers first, so that the time between two answers does not look like lag. */
    private static final long HEAD_START_MILLIS = 100;

    /** One question to a member, and the answer to the one before if that was silence. */
    private record Probe(
            long millis, CompletableFuture<MemberStatus> answer, Optional<MemberStatus> silence) {
        /** A silent member does not delay the answers of the others again. */
        MemberStatus await() {
            return silence.isPresent() ? answer.getNow(silence.get()) : answer.join();
        }
    }

    private final ServerStatus status;
    private final Dispatcher dispatcher;
    private final Clock clock;
    private final Supplier<SrvrClient> client;
    private final boolean securePort;
    private final Map<Long, Probe> probes = new HashMap<>();

    /** The members whose last answer had facts. */
    private final Set<Long> withFacts = ConcurrentHashMap.newKeySet();

    MemberProbes(
            Supplier<ServerConfig> config,
            ServerStatus status,
            Dispatcher dispatcher,
            Certificates certificates,
            Clock clock) {
        this.status = status;
        this.dispatcher = dispatcher;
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

    /** The status of a standalone server. */
    MemberStatus alone() {
        return facts(dispatcher.ownId())
                .map(facts -> MemberStatus.of(facts, "", clock.monotonicMillis()))
                .orElseGet(() -> MemberStatus.of(0, "", Mode.SILENT, ""));
    }

    /** The status of each member, after about a second at most. */
    List<MemberStatus> ask(QuorumStatus quorum) {
        Map<Long, Member> members = quorum.membership().members();
        Member leader = members.get(quorum.leaderId());
        if (leader != null) {
            Survey.within(HEAD_START_MILLIS, null, recent(leader)::await);
        }
        List<Probe> all = members.values().stream().map(this::recent).toList();
        return all.stream().map(Probe::await).toList();
    }

    private synchronized Probe recent(Member member) {
        long now = clock.monotonicMillis();
        Probe last = probes.get(member.sid());
        if (last != null && (!last.answer.isDone() || now - last.millis < PERIOD_MILLIS)) {
            return last;
        }
        Optional<MemberStatus> silence =
                Optional.ofNullable(last)
                        .filter(before -> now - before.millis < SILENCE_MILLIS)
                        .map(before -> before.answer.join())
                        .filter(before -> before.mode() == Mode.SILENT);
        CompletableFuture<MemberStatus> answer =
                Survey.start(() -> probe(member))
                        .completeOnTimeout(
                                withoutReport(member, Mode.SILENT),
                                PATIENCE_MILLIS,
                                TimeUnit.MILLISECONDS);
        probes.put(member.sid(), new Probe(now, answer, silence));
        return probes.get(member.sid());
    }

    private MemberStatus probe(Member member) {
        long sid = member.sid();
        boolean expected = withFacts.contains(sid) || sid == dispatcher.ownId();
        CompletableFuture<Optional<ServerFacts>> call = Survey.start(() -> facts(sid));
        if (!expected) {
            // ZooKeeper's quorum port may never answer, and srvr needs time, too.
            call.completeOnTimeout(Optional.empty(), PATIENCE_MILLIS / 2, TimeUnit.MILLISECONDS);
        }
        Optional<ServerFacts> facts = call.join();
        if (facts.isPresent()) {
            return MemberStatus.of(facts.get(), place(member), clock.monotonicMillis());
        }
        Optional<PeerAddress> address = address(member);
        Optional<String> text = address.flatMap(client.get()::ask);
        if (text.isPresent()) {
            withFacts.remove(sid);
            return parse(member, text.get());
        }
        return withoutReport(member, address.isPresent() || expected ? Mode.SILENT : Mode.UNKNOWN);
    }

    private Optional<ServerFacts> facts(long sid) {
        Optional<ServerFacts> facts =
                dispatcher.membersFor(Caller.MEMBER).ask(sid, Operations.FACTS.call()).report();
        facts.ifPresent(_ -> withFacts.add(sid));
        return facts;
    }

    private MemberStatus parse(Member member, String text) {
        WordAnswer answer = new WordAnswer(text);
        long received = answer.number("Received").orElse(-1);
        long connections = answer.number("Connections").orElse(-1);
        if (!answer.mode().matches("[a-z-]+")
                || answer.zxid().isEmpty()
                || received < 0
                || connections < 0) {
            return withoutReport(member, answer.isNotServing() ? Mode.SEARCHING : Mode.UNKNOWN);
        }
        // One of the connections is ours.
        int others = Math.clamp(connections - 1, 0, Integer.MAX_VALUE);
        return new MemberStatus(
                member.sid(),
                place(member),
                Mode.of(answer.mode()),
                answer.mode(),
                answer.zxid().getAsLong(),
                new Counters(others, received, clock.monotonicMillis()),
                MemberStatus.version(answer.build()),
                "",
                false,
                Optional.empty());
    }

    private MemberStatus withoutReport(Member member, Mode mode) {
        String why =
                mode == Mode.UNKNOWN ? "its client port is unknown, or refuses the console" : "";
        return MemberStatus.of(member.sid(), place(member), mode, why);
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
