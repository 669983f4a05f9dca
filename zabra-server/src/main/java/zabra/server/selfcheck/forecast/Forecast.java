package zabra.server.selfcheck.forecast;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.NextFlags;
import zabra.admin.reports.ServerFacts;
import zabra.network.timer.PeriodicTask;
import zabra.peer.Peer;
import zabra.peer.port.Clock;
import zabra.protocol.text.DurationText;
import zabra.server.data.ServerStorage;
import zabra.server.run.SharedRead;
import zabra.server.telemetry.status.ServerStatus;
import zabra.storage.FailureText;

/**
 * Keeps the evidence of this server younger than a minute. Its timer never waits for a disk, a name
 * or another member. Only the timer writes to the disks, so that looking writes nothing.
 * Thread-safe.
 */
public final class Forecast implements AutoCloseable {

    /** A disk that is only busy answers sooner. */
    public static final long HANGING_MILLIS = 10_000;

    private static final Duration TICK = Duration.ofSeconds(2);

    /** A proof may take eight seconds before the last one is too old. */
    private static final long GOOD_MILLIS = 50_000;

    private static final long BAD_MILLIS = 10_000;

    private static final long CLOSE_MILLIS = 500;

    /** {@link #noteFlags} waits this long twice, and must end before the check gives up. */
    private static final long FLAGS_MILLIS = 8_000;

    private final PeriodicTask timer = new PeriodicTask("zabra-forecast");
    private final NextStart nextStart;
    private final LinkEvidence links;
    private final HeardFollowers followers;
    private final Optional<ContradictionWatch> contradictions;
    private final SharedRead<List<Finding>> restart;

    /** The problem of the last write, or the empty string. */
    private final SharedRead<String> write;

    private final Clock clock;

    /** The start has just written to both disks. */
    private final long startedMillis;

    public Forecast(
            Peer peer,
            ServerStatus status,
            ServerStorage storage,
            NextStart start,
            Optional<ContradictionWatch> contradictions,
            long tickMillis,
            Clock clock) {
        this.clock = clock;
        this.contradictions = contradictions;
        nextStart = start;
        startedMillis = clock.monotonicMillis();
        links = new LinkEvidence(peer, status, clock);
        followers = new HeardFollowers(peer, status, tickMillis, clock);
        restart = new SharedRead<>(start::check, clock);
        write = new SharedRead<>(() -> tryWrite(storage), clock);
    }

    private static String tryWrite(ServerStorage storage) {
        try {
            storage.probeDisks();
            return "";
        } catch (IOException | RuntimeException e) {
            return FailureText.of(e);
        }
    }

    public void start() {
        timer.start(TICK, this::tick);
    }

    private void tick() {
        var _ = links.refresh(GOOD_MILLIS, BAD_MILLIS);
        var _ = followers.refresh();
        contradictions.ifPresent(ContradictionWatch::tick);
        repeat(restart, found -> found.getFirst().severity() == Finding.Severity.OK);
        if (clock.monotonicMillis() - startedMillis >= GOOD_MILLIS) {
            repeat(write, String::isEmpty);
        }
    }

    private static <T> void repeat(SharedRead<T> proof, Predicate<T> isGood) {
        if (proof.last(GOOD_MILLIS).filter(isGood).isEmpty()
                && proof.last(BAD_MILLIS).isEmpty()
                && proof.runningMillis() == 0) {
            var _ = proof.within(0);
        }
    }

    public NextStart nextStart() {
        return nextStart;
    }

    /** The settings have changed, so the next question checks the restart again. */
    public void reloaded() {
        restart.forget();
    }

    /**
     * Takes the flags that a check has tried, and tests the restart with them before it returns.
     */
    public void noteFlags(NextFlags flags) {
        if (nextStart.note(flags)) {
            // Drops the result of a running test, because that test has begun without these flags.
            restart.await(FLAGS_MILLIS);
            restart.forget();
            var _ = restart.within(FLAGS_MILLIS).join();
        }
    }

    /** Renews the evidence that needs no write, for somebody who asks now. */
    public void refresh(long timeoutMillis) {
        CompletableFuture<?> checked = restart.within(timeoutMillis);
        // The replica counts before it answers the question for the links.
        var _ = followers.refresh();
        try {
            links.ask(timeoutMillis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        checked.join();
    }

    /** Whether the first check of the next restart has no result yet, and is not late. */
    public boolean isStarting() {
        return restart.last(Long.MAX_VALUE).isEmpty()
                && clock.monotonicMillis() - startedMillis < ServerFacts.EVIDENCE_MILLIS_MAX;
    }

    /** Empty unless this server leads. */
    public List<ServerFacts.Link> links() {
        return links.results();
    }

    /** The servers that this leader has just heard. */
    public Optional<List<Long>> followers() {
        return followers.ids();
    }

    /** The findings about the next restart, the disks and the other members. It does not wait. */
    public List<Finding> findings() {
        boolean outdated = nextStart.isCallingMembers() && restart.runningMillis() > 0;
        List<Finding> found =
                new ArrayList<>(
                        restart.last(ServerFacts.EVIDENCE_MILLIS_MAX)
                                .filter(_ -> !outdated)
                                .orElseGet(() ->
                                        List.of(
                                                FindingKind.SERVER_LATE.found(
                                                        "It has not finished the test of its next"
                                                                + " restart.",
                                                        FindingKind.RESTART_UNKNOWN.advice()))));
        long waiting = write.runningMillis();
        String problem =
                waiting > HANGING_MILLIS
                        ? "a write has been waiting for " + DurationText.words(waiting)
                        : write.last(Long.MAX_VALUE).orElse("");
        if (!problem.isEmpty()) {
            found.removeIf(one -> one.severity() == Finding.Severity.OK);
            found.add(
                    FindingKind.SERVER_DISK_FAILS.found(
                            "The server could not store the next epoch or begin the next log: "
                                    + problem
                                    + "."));
        }
        contradictions.ifPresent(watch -> found.addAll(watch.findings()));
        return found;
    }

    @Override
    public void close() {
        timer.close();
        // The directories may get another owner next.
        write.await(CLOSE_MILLIS);
    }
}
