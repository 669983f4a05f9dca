package zabra.interop.life;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import zabra.interop.baddays.Time;

/** Asks {@code zabra status}, and tests its answers. */
final class StatusAudit {
    private static final String SAVED_COPY = "saved-copy";
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final InstalledEnsemble ensemble;
    private final Random random;
    private int healthyAnswers;
    private int kills;
    private int withoutYes;
    private int savedCopies;

    StatusAudit(InstalledEnsemble ensemble, Random random) {
        this.ensemble = ensemble;
        this.random = random;
    }

    /** Asks as the user of a server, or as an administrator on the clients' machine. */
    private Result status() throws Exception {
        List<Integer> machines = new ArrayList<>(ensemble.members());
        machines.add(Site.CLIENTS);
        int id = machines.get(random.nextInt(machines.size()));
        return ensemble.attempt(
                id,
                "zabra status --json "
                        + (id == Site.CLIENTS ? "-s $ALL --tls ../certs/admin" : "zoo.cfg"));
    }

    /**
     * If the status lets a serving server stop or fail, this method kills that server, lets a new
     * client write, and starts the server again. It does not wait until the server serves.
     */
    void killAServerThatMayStop() throws Exception {
        Result status = status();
        List<Integer> allowed = new ArrayList<>();
        JsonNode answer = Result.json(status.output());
        boolean anyMayFail = status.exitCode() == 0 && answer.path("mayFail").asInt() > 0;
        for (JsonNode server : answer.path("servers")) {
            if ((anyMayFail || server.path("mayStop").asText().equals("yes"))
                    && List.of("leader", "follower").contains(server.path("mode").asText())) {
                allowed.add(server.path("id").asInt());
            }
        }
        if (allowed.isEmpty()) {
            assertThat(status.exitCode())
                    .as("a healthy status lets a server stop: " + status)
                    .isNotZero();
            withoutYes++;
            return;
        }
        int id = allowed.get(random.nextInt(allowed.size()));
        ensemble.server(id).kill();
        Result write =
                ensemble.attempt(
                        Site.CLIENTS, "zabra create /life/proof-" + ++kills + " -s $ALL --tls tls");
        ensemble.start(id);
        assertThat(write.exitCode())
                .as("%s without server %d, after %s", write, id, status)
                .isZero();
    }

    /** A task needs no time to heal. Only a kill between its parts may have left a saved copy. */
    List<JsonNode> warnings() throws Exception {
        return status().open().stream()
                .filter(one -> !one.path("id").asText().equals(SAVED_COPY))
                .filter(one -> !one.path("severity").asText().equals("unknown"))
                .toList();
    }

    /** The only help that the ensemble gets is the advice for a saved copy. */
    void awaitHealth() {
        ensemble.awaitServers();
        AtomicReference<Result> last = new AtomicReference<>();
        try {
            ensemble.await(
                    "the status is healthy",
                    () -> {
                        last.set(status());
                        if (last.get().open().stream()
                                .anyMatch(one -> one.path("id").asText().equals(SAVED_COPY))) {
                            deleteSavedCopies();
                        }
                        Time.pass(
                                last.get().exitCode() == 0 ? Duration.ZERO : Duration.ofSeconds(2));
                        return last.get().exitCode() == 0;
                    });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + last.get(), e);
        }
    }

    /** The restore at the end shows that the copies had no acknowledged write. */
    private void deleteSavedCopies() throws Exception {
        for (int id : ensemble.members()) {
            savedCopies += (int) ensemble.type(id, "rm -fv data/replaced-*.zip").lines().count();
        }
    }

    void staysHealthy(Duration length) throws Exception {
        for (long i = 0; i < Math.max(1, length.dividedBy(PAUSE)); i++) {
            Time.pass(PAUSE);
            Result status = status();
            assertThat(status.exitCode())
                    .as("the status of a calm minute: %s", status.open())
                    .isZero();
            healthyAnswers++;
        }
    }

    String summary() {
        return ("The status was healthy %d times in calm minutes. %d kills have tested a \"may"
                        + " stop\", and %d times no server might stop. Deleted saved copies: %d.")
                .formatted(healthyAnswers, kills, withoutYes, savedCopies);
    }
}
