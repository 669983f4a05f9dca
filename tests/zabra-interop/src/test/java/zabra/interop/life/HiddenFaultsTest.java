package zabra.interop.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plants hidden faults, follows the advice of the status, and does what a healthy status predicts.
 *
 * <p>A hidden fault is one that no client notices until the next failover, restart or restore. Most
 * kinds come from docs/machine.md. Others follow public reports: Wikimedia's firewall (incident
 * 20170831-Zookeeper), GitLab's expired certificates (infrastructure issue 7468), and ZooKeeper's
 * pull requests 117, 1109 and 2141.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
@Timeout(value = 2, unit = TimeUnit.HOURS)
final class HiddenFaultsTest {
    private static final long SEED = Long.getLong("hidden.seed", 1);
    private static final Pattern ONLY = Pattern.compile(System.getProperty("hidden.only", ""));
    private static final int KINDS_PER_DRILL = Integer.getInteger("hidden.kindsPerDrill", 1);
    private static final boolean PLAIN = Boolean.getBoolean("hidden.plain");
    private static final int ROUNDS = Integer.getInteger("hidden.rounds", 9);

    @TempDir private Path directory;

    private final Random random = new Random(SEED);
    private final List<Integer> victims = new ArrayList<>(DrilledEnsemble.MEMBERS);
    private final int witness = victims.remove(/* index */ random.nextInt(victims.size()));
    private DrilledEnsemble ensemble;

    /** The path of the directory shows the seed in each failure. */
    private void prepare(Protection protection) throws Exception {
        ensemble =
                new DrilledEnsemble(
                        Files.createTempDirectory(directory, "seed" + SEED + "-"),
                        protection,
                        witness);
    }

    @AfterEach
    void end() throws Exception {
        if (ensemble != null) {
            ensemble.end();
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void aFewFaultsAreNamedAndCured() throws Exception {
        prepare(Protection.PLAIN);
        String link = ensemble.hasFirewall() ? "election port rejects" : "peer's name is gone";
        ensemble.begin();
        plantAndCure(List.of());
        plantAndCure(List.of(HiddenFault.named("dataLogDir is left out")));
        plantAndCure(List.of(HiddenFault.named(link), HiddenFault.named("epoch file is empty")));
        drill();
    }

    @Tag("soak")
    @Test
    void eachKindIsNamedAndCured() throws Exception {
        List<HiddenFault> kinds = beginWithAllKinds();
        List<AssertionError> failures = new ArrayList<>();
        for (int i = 1; i <= kinds.size(); i++) {
            HiddenFault kind = kinds.get(i - 1);
            try {
                if (kind.heals()) {
                    plantAndWait(kind);
                } else {
                    plantAndCure(List.of(kind));
                }
                if (kind.heals() || i % KINDS_PER_DRILL == 0 || i == kinds.size()) {
                    drill();
                }
            } catch (AssertionError e) {
                System.out.println(kind.name() + " FAILED: " + e.getMessage());
                failures.add(new AssertionError(kind.name(), e));
                end();
                beginWithAllKinds();
            }
        }
        assertThat(failures).isEmpty();
    }

    @Tag("soak")
    @Test
    void noneOneOrTwoRandomFaultsAreNamedAndCured() throws Exception {
        List<HiddenFault> kinds = new ArrayList<>(beginWithAllKinds());
        kinds.removeIf(HiddenFault::heals);
        for (int round = 0; round < ROUNDS; round++) {
            Collections.shuffle(kinds, random);
            // A backup tells only the first problem of its store.
            plantAndCure(
                    kinds.stream()
                            .filter(kind -> !kind.isInStore() || kind.equals(kinds.getFirst()))
                            .limit(round % 3)
                            .toList());
            drill();
        }
    }

    @Tag("soak")
    @Test
    void withoutTheCureTheServerDoesNotStart() throws Exception {
        prepare(Protection.PASSWORDS_OVER_TLS);
        ensemble.begin();
        int id = victims.getFirst();
        for (String name :
                List.of(
                        "key store is cut off",
                        "JAAS file has a typing error",
                        "setting has a typing error",
                        "myid is deleted",
                        "cluster file has changed",
                        "epoch file is empty",
                        "snapshot lies among the logs")) {
            HiddenFault kind = HiddenFault.named(name);
            ensemble.type(id, kind.plant());
            awaitFinding(kind, id, System.nanoTime());
            ensemble.kill(id);
            Process server = ensemble.start(id);
            ensemble.await("the server exits: " + name, () -> !server.isAlive());
            assertThat(server.exitValue()).as(name).isNotZero();
            ensemble.type(id, kind.cure());
            ensemble.start(id);
            ensemble.awaitServers();
        }
    }

    private List<HiddenFault> beginWithAllKinds() throws Exception {
        prepare(PLAIN ? Protection.PLAIN : Protection.PASSWORDS_OVER_TLS);
        boolean root = ensemble.hasFirewall();
        List<HiddenFault> kinds =
                HiddenFault.ALL.stream()
                        .filter(kind -> ONLY.matcher(kind.name()).find())
                        .filter(kind -> !PLAIN || !kind.needsProtection())
                        .toList();
        assumeTrue(!kinds.isEmpty(), "no chosen kind can run here");
        assumeTrue(
                root || kinds.stream().noneMatch(HiddenFault::needsRoot),
                "firewalls and volumes need root and nft");
        if (root) {
            ensemble.mountLogVolumes();
        }
        ensemble.begin();
        return kinds;
    }

    /** Each fault gets its own server. */
    private void plantAndCure(List<HiddenFault> kinds) throws Exception {
        Collections.shuffle(victims, random);
        long epoch = ensemble.epoch();
        for (int i = 0; i < kinds.size(); i++) {
            ensemble.type(victims.get(i), kinds.get(i).plant());
        }
        long planted = System.nanoTime();
        for (int i = 0; i < kinds.size(); i++) {
            awaitFinding(kinds.get(i), victims.get(i), planted);
        }
        ensemble.awaitWrites();
        if (kinds.isEmpty()) {
            // On a busy machine a server may answer too late, but it must not invent a fault.
            assertThat(ensemble.status().open())
                    .as("seed " + SEED)
                    .noneMatch(one ->
                            one.path("severity").asText().equals("warning")
                                    && HiddenFault.ALL.stream()
                                            .anyMatch(kind ->
                                                    kind.finding()
                                                            .equals(one.path("id").asText())));
        }
        awaitCheck(kinds);
        for (int i = 0; i < kinds.size(); i++) {
            ensemble.type(victims.get(i), kinds.get(i).cure());
        }
        awaitNoAlarm();
        ensemble.awaitHealth();
        assertThat(ensemble.epoch()).as("the epoch, with seed " + SEED).isEqualTo(epoch);
    }

    private void awaitFinding(HiddenFault kind, int victim, long planted) throws Exception {
        int id = kind.isInStore() ? witness : victim;
        if (kind.predictsAFailure()) {
            awaitAlarm(kind, kind.finding().equals(HiddenFault.LINK) ? ensemble.leader() : id);
        }
        long alarmed = System.nanoTime();
        Result status =
                ensemble.awaitStatus(
                        "the status names server " + id + ": " + kind.name(),
                        now -> find(now, kind, id).isPresent());
        JsonNode found = find(status, kind, id).orElseThrow();
        report(
                kind,
                id,
                (kind.predictsAFailure() ? alarmed : System.nanoTime()) - planted,
                found.toString());
        assertThat(status.exitCode()).isNotZero();
        assertThat(ensemble.alarms(id)).doesNotContain(HiddenFault.DIFFERS, HiddenFault.UNKNOWN);
        assertThat(kind.isInStore() ? ensemble.log("backup.log") : found.toString())
                .as("seed " + SEED)
                .containsPattern(kind.words());
    }

    private static Optional<JsonNode> find(Result status, HiddenFault kind, int id) {
        Pattern server = Pattern.compile("[Ss]ervers? (\\d(, | and ))*" + id);
        boolean link = kind.finding().equals(HiddenFault.LINK);
        return status.open().stream()
                .filter(one -> one.path("id").asText().equals(kind.finding()))
                .filter(one -> server.matcher(one.path(link ? "text" : "about").asText()).find())
                .filter(one -> !link || one.toString().contains(kind.words()))
                .findFirst();
    }

    private void awaitAlarm(HiddenFault kind, int id) {
        ensemble.await(
                "server " + id + " has the metric: " + kind.name(),
                () -> ensemble.alarms(id).contains(kind.finding()));
    }

    private void awaitNoAlarm() {
        for (int id : DrilledEnsemble.MEMBERS) {
            ensemble.await(
                    "the metric of server " + id + " is 0", () -> ensemble.alarms(id).isEmpty());
        }
    }

    /** The check runs on the machine that has no fault. */
    private void awaitCheck(List<HiddenFault> kinds) {
        List<String> blockers =
                kinds.stream().filter(HiddenFault::blocksAStop).map(HiddenFault::finding).toList();
        ensemble.awaitCheck(
                "the check blocks for " + blockers,
                check ->
                        (check.exitCode() == 0) == blockers.isEmpty()
                                && blockers.stream().allMatch(check.output()::contains));
    }

    private void plantAndWait(HiddenFault kind) throws Exception {
        int id = victims.get(random.nextInt(victims.size()));
        ensemble.type(id, kind.plant() + "; touch planted");
        long planted = System.nanoTime();
        List<String> seen = new ArrayList<>();
        ensemble.await(
                "a new snapshot appears: " + kind.name(),
                () -> {
                    ensemble.alarms(id).lines().forEach(seen::add);
                    return !ensemble.type(
                                    id,
                                    "find data ../store -ignore_readdir_race -name '*snapshot.*'"
                                            + " -newer planted")
                            .isEmpty();
                });
        report(kind, id, System.nanoTime() - planted, seen.stream().distinct().toList().toString());
        ensemble.type(id, kind.cure());
        ensemble.awaitHealth();
    }

    private void report(HiddenFault kind, int id, long nanos, String finding) throws Exception {
        System.out.printf(
                "| %s | %s | %.0f s | %s | %s%n",
                kind.name(),
                kind.finding(),
                nanos / 1e9,
                id == ensemble.leader() ? "leader" : "follower",
                finding);
    }

    private void drill() throws Exception {
        System.out.println("The drill has kept all " + ensemble.drill() + " acknowledged writes");
    }
}
