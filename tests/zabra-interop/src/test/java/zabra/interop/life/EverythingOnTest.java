package zabra.interop.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.life.LatchLoad.Line;

/**
 * The life of an ensemble that has every protection on. Faults and tasks take turns with calm
 * minutes.
 *
 * <p>Many faults lie where two features meet, and most tests use the defaults. So this test uses
 * the installation that the status calls healthy. The three clients share a machine, so no fault
 * separates the holder of the latch from the others. A failed run keeps its directory, with each
 * machine's logs and {@code commands.log}.
 */
@Tag("soak")
@Timeout(value = 12, unit = TimeUnit.HOURS)
final class EverythingOnTest {
    private static final long SEED = Long.getLong("life.seed", 1);
    private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("life.minutes", 90));
    private static final Duration CALM = Duration.ofSeconds(Long.getLong("life.calmSeconds", 60));
    private static final Pattern ONLY = Pattern.compile(System.getProperty("life.only", ""));
    private static final Duration PLANNED_OUTAGE_MAX = Duration.ofSeconds(1);

    /** The status warns of an older backup. */
    private static final Duration BACKUP_AGE_MAX = Duration.ofMinutes(1);

    @TempDir private Path installed;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Random random = new Random(SEED);

    /** The run goes on after a problem, so that one run shows all problems. */
    private final List<String> problems = new ArrayList<>();

    private SecuredEnsemble machines;
    private InstalledEnsemble ensemble;
    private StatusAudit audit;
    private Tasks tasks;
    private Applications applications;

    @AfterEach
    void end() throws Exception {
        if (machines != null) {
            machines.end();
        }
    }

    @Test
    void everyPromiseHolds() throws Exception {
        InstalledEnsemble.install(installed);
        machines = new SecuredEnsemble(installed, directory);
        ensemble = machines.installed();
        assumeTrue(ensemble.site().hasNamespaces(), "needs root for network namespaces");
        System.out.println("Seed " + SEED + ", in " + directory);
        machines.begin();
        audit = new StatusAudit(ensemble, random);
        tasks = new Tasks(machines, audit, random);
        applications = new Applications(ensemble);
        applications.awaitWork();
        audit.awaitHealth();
        live();
        attempt("the guarantees", this::checkGuarantees);
        attempt("the restore", this::loseAllDisksAndRestore);
        attempt("the servers", this::checkServers);
        assertThat(problems).as("seed %d; see %s", SEED, directory).isEmpty();
    }

    /** The first round is always complete. */
    private void live() throws Exception {
        List<Step> steps = new ArrayList<>(new Faults(machines, audit).all());
        steps.addAll(tasks.all());
        steps.removeIf(step -> !ONLY.matcher(step.name()).find());
        assertThat(steps).as("the steps that match " + ONLY).isNotEmpty();
        Instant end = Instant.now().plus(LENGTH);
        for (int done = 0; done < steps.size() || Instant.now().isBefore(end); done++) {
            if (done % steps.size() == 0) {
                Collections.shuffle(steps, random);
            }
            take(steps.get(done % steps.size()));
        }
        System.out.println(audit.summary());
    }

    private void take(Step step) throws Exception {
        String name = step.name();
        long begun = System.currentTimeMillis();
        attempt(name, step.action());
        long ended = System.currentTimeMillis();
        machines.startMissing();
        attempt("the status right after: " + name, audit::killAServerThatMayStop);
        audit.awaitHealth();
        long healthy = System.currentTimeMillis();
        applications.awaitWork();
        long calm = System.currentTimeMillis();
        attempt(
                "the sessions in: " + name,
                () -> checkSessions(begun, name.equals(Faults.LONG_CUT)));
        attempt("the calm minute after: " + name, () -> audit.staysHealthy(CALM));
        attempt("the healthy status after: " + name, audit::killAServerThatMayStop);
        audit.awaitHealth();
        applications.awaitWork();
        System.out.printf(
                "| %tT | %s | %d s | healthy after %d s | ensemble %d ms | application %d ms |%n",
                begun,
                name,
                (ended - begun) / 1000,
                (healthy - ended) / 1000,
                applications.longestOutage(Applications.ENSEMBLE, begun, ended).toMillis(),
                applications.longestOutage(Applications.APPLICATION, begun, ended).toMillis());
        for (Tasks.Period period : tasks.takePeriods()) {
            attempt("the outage of: " + name, () -> checkOutage(period));
            attempt("the warnings after: " + name, () -> assertThat(period.warnings()).isEmpty());
        }
        attempt("the sessions after: " + name, () -> checkSessions(calm, false));
    }

    private void attempt(String what, Step.Action action) throws Exception {
        try {
            action.run();
        } catch (AssertionError e) {
            problems.add(what + ": " + e.getMessage());
            System.out.println("FAILED: " + problems.getLast());
        }
    }

    private void checkOutage(Tasks.Period period) throws IOException {
        assertThat(applications.longestStall(period.from(), period.to()))
                .as("a connected session, from %tT to %tT", period.from(), period.to())
                .isLessThan(PLANNED_OUTAGE_MAX);
        for (String place : List.of(Applications.ENSEMBLE, Applications.APPLICATION)) {
            assertThat(applications.longestOutage(place, period.from(), period.to()))
                    .as("%s, from %tT to %tT", place, period.from(), period.to())
                    .isLessThan(PLANNED_OUTAGE_MAX);
        }
    }

    /** One session of the canary stays at each machine, so it expires when that machine leaves. */
    private void checkSessions(long since, boolean mustExpire) throws IOException {
        List<String> expired = new ArrayList<>(applications.expiredSince(since));
        if (mustExpire) {
            assertThat(expired)
                    .contains(Applications.APPLICATION, "client 0", "client 1", "client 2");
            return;
        }
        SecuredEnsemble.MACHINES.stream()
                .filter(id -> !ensemble.members().contains(id))
                .forEach(id -> expired.remove(ensemble.site().connectString(List.of(id))));
        assertThat(expired).isEmpty();
    }

    private void checkGuarantees() throws Exception {
        JsonNode summary = applications.stopCanary();
        System.out.println("The canary: " + summary);
        System.out.println("Terms of the latch: " + applications.since(0, LatchLoad.TERM).size());
        assertThat(summary.get("guarantees"))
                .isNotEmpty()
                .allMatch(each -> each.get("checks").asLong() > 0, "checked")
                .allMatch(each -> each.get("broken").asLong() == 0, "never broken");
        assertThat(applications.since(0, LatchLoad.TWO_HOLDERS)).isEmpty();
    }

    /** Curator still writes when the machines fail. */
    private void loseAllDisksAndRestore() throws Exception {
        ensemble.type(Site.CLIENTS, "zabra verify ../store --max-age 1m");
        Instant lost = Instant.now();
        for (int id : ensemble.members()) {
            machines.kill(id);
        }
        applications.stopCurator();
        for (int id : ensemble.members()) {
            machines.replaceDisks(id);
        }
        int first = ensemble.members().getFirst();
        String plan = ensemble.type(first, "zabra restore zoo.cfg --plan --from ../store");
        for (int id : ensemble.members()) {
            ensemble.type(id, plan.lines().toList().getLast());
        }
        machines.startMissing();
        audit.awaitHealth();
        MatchResult moment =
                Pattern.compile("The server gets .* 0x\\w+ \\((.*?)\\)")
                        .matcher(plan)
                        .results()
                        .findFirst()
                        .orElseThrow();
        Instant last = OffsetDateTime.parse(moment.group(1)).toInstant();
        Set<String> restored = paths(first);
        List<String> due =
                applications.since(0, LatchLoad.ACKNOWLEDGED).stream()
                        .filter(write -> write.time() < last.toEpochMilli())
                        .map(Line::text)
                        .toList();
        System.out.printf(
                "The backup ends %d ms before the loss. Acknowledged writes until then: %d%n",
                Duration.between(last, lost).toMillis(), due.size());
        assertThat(last).isAfter(lost.minus(BACKUP_AGE_MAX));
        assertThat(due).isNotEmpty();
        assertThat(due.stream().filter(path -> !restored.contains(path)))
                .as("lost writes")
                .isEmpty();
    }

    /** A crash or an error would wake somebody, and none of the steps needs that. */
    private void checkServers() throws Exception {
        assertThat(ensemble.endedByThemselves()).isEmpty();
        String errors = "cat ../*/server.log | grep ' ERROR ' || true";
        assertThat(ensemble.type(Site.CLIENTS, errors)).isEmpty();
    }

    private Set<String> paths(int id) throws Exception {
        ensemble.type(id, "zabra export /life zoo.cfg --output life.jsonl");
        try (Stream<String> lines = Files.lines(ensemble.site().home(id).resolve("life.jsonl"))) {
            return lines.map(line -> Result.json(line).path("path").asText())
                    .collect(Collectors.toSet());
        }
    }
}
