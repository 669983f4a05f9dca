package zabra.server.selfcheck.verdict;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.reports.ServerFacts;
import zabra.admin.survey.Evidence;
import zabra.admin.survey.MemberStatus;
import zabra.admin.verdict.Assessment;
import zabra.admin.verdict.Findings;
import zabra.admin.verdict.Judge;
import zabra.admin.verdict.UndoReach;
import zabra.network.timer.PeriodicTask;
import zabra.peer.port.Clock;

/**
 * Keeps the findings that a server exports as a metric. Each server has its own findings. A leader
 * and a standalone server add the findings that no server makes alone. A scrape only reads the last
 * result. Thread-safe.
 */
public final class OpenFindings implements AutoCloseable {

    private static final Duration TICK = Duration.ofSeconds(10);

    /**
     * The members renew their evidence every 50 seconds anyway, so a question every 40 costs
     * little.
     */
    private static final int TICKS_PER_SURVEY = 4;

    private final Supplier<ServerFacts> own;
    private final Supplier<Judge> ensemble;
    private final Clock clock;
    private final PeriodicTask timer = new PeriodicTask("zabra-findings");
    private List<Assessment.Line> shared = List.of();
    private int ticksAsLeader;
    private volatile Map<String, String> open = Map.of();
    private volatile Optional<Long> undoBeginMillis = Optional.empty();
    private volatile Optional<Long> renewedMillis = Optional.empty();

    /**
     * @param own this server's facts, without new evidence
     * @param ensemble asks all members
     */
    public OpenFindings(Supplier<ServerFacts> own, Supplier<Judge> ensemble, Clock clock) {
        this.clock = clock;
        this.own = own;
        this.ensemble = ensemble;
    }

    public void start() {
        timer.start(TICK, this::renew);
    }

    /** The severity of each finding that is neither ok nor accepted, by its id. */
    public Map<String, String> get() {
        return open;
    }

    /** Empty before the first result. */
    public Optional<Long> ageMillis() {
        return renewedMillis.map(then -> clock.monotonicMillis() - then);
    }

    /** How far back an undo reaches. Only a leader and a standalone server know that. */
    public Optional<Long> undoReachMillis() {
        return undoBeginMillis.map(begin -> clock.monotonicMillis() - begin);
    }

    void renew() {
        ServerFacts facts = own.get();
        MemberStatus self = MemberStatus.of(facts, "", -1);
        if (!self.leads() && self.mode() != MemberStatus.Mode.ELSEWHERE) {
            ticksAsLeader = 0;
            shared = List.of();
            undoBeginMillis = Optional.empty();
        } else if (ticksAsLeader++ % TICKS_PER_SURVEY == 0) {
            Judge judge = ensemble.get();
            shared = ofNoServer(judge);
            undoBeginMillis =
                    UndoReach.of(judge.servers())
                            .map(reach -> clock.monotonicMillis() - reach.millis());
        }
        Map<String, String> severities = new TreeMap<>();
        Stream.concat(
                        Assessment.of(Findings.ofItself(self), Set.copyOf(facts.accepted()))
                                .findings()
                                .stream(),
                        shared.stream())
                .filter(line -> !line.accepted() && Severity.of(line.severity()) != Severity.OK)
                .forEach(line -> severities.putIfAbsent(line.id(), line.severity()));
        open = severities;
        renewedMillis = Optional.of(clock.monotonicMillis());
    }

    private static List<Assessment.Line> ofNoServer(Judge judge) {
        Set<String> exported =
                judge.servers().stream()
                        .filter(one -> one.evidence() == Evidence.TOLD)
                        .flatMap(one -> Findings.ofItself(one).stream())
                        .map(Finding::id)
                        .collect(Collectors.toSet());
        return Assessment.of(judge, Set.of()).findings().stream()
                .filter(line -> !exported.contains(line.id()))
                .toList();
    }

    @Override
    public void close() {
        timer.close();
    }
}
