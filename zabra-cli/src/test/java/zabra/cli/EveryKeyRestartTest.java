package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.cli.RestartSite.Answer;
import zabra.cli.RestartSite.Kind;
import zabra.server.config.OtherValues;

/**
 * Changes each key of the catalog in a follower's file, and asks whether that follower may stop.
 * After a yes it restarts the follower, whose old clients must be able to work there. The status
 * and the check must agree. {@code -Dkeys.only=REGEX} chooses keys.
 */
@Tag("slow")
@Timeout(3_600)
final class EveryKeyRestartTest {
    private static final String ONLY = System.getProperty("keys.only", ".*");

    /** A case mostly waits for elections, so several ensembles share the cases. */
    private static final int ENSEMBLES = 4;

    private record Result(String line, Answer answer, Optional<String> failure) {
        boolean isWrong() {
            return failure.isPresent() || answer.isYes() != answer.checkPasses();
        }

        String summary() {
            return "%s: status %s, check %s%s"
                    .formatted(
                            line,
                            answer.status(),
                            answer.checkPasses() ? "passes" : "fails",
                            failure.map(", but the restart gives "::concat).orElse(""));
        }
    }

    @TempDir Path home;

    @Test
    void aYesHoldsForEachKey() throws Exception {
        assertRight(run(RestartSite.SECURED, List.of(Kind.values()), 1));
    }

    @Test
    @Tag("soak")
    void aYesHoldsForMoreNumbers() throws Exception {
        assertRight(run(RestartSite.SECURED, List.of(Kind.values()), Integer.MAX_VALUE));
    }

    @Test
    @Tag("soak")
    void aYesHoldsInAnOpenEnsemble() throws Exception {
        assertRight(run("", List.of(Kind.DIGEST), Integer.MAX_VALUE));
    }

    private static void assertRight(List<Result> results) {
        assertThat(results).filteredOn(Result::isWrong).isEmpty();
        if (ONLY.equals(".*")) {
            assertThat(results.stream().filter(one -> one.answer.isYes()).count())
                    .as("the changes with a yes")
                    .isGreaterThan(results.size() / 2);
        }
    }

    private List<Result> run(String base, List<Kind> kinds, int numbersMax) throws Exception {
        Queue<String> lines = new ConcurrentLinkedQueue<>();
        OtherValues.ofAllKeys()
                .forEach((key, values) -> {
                    assertThat(values).as("the values of " + key).isNotEmpty();
                    values.stream()
                            .filter(_ -> key.matches(ONLY))
                            .limit(
                                    values.getFirst().matches("\\d+|FREE")
                                            ? numbersMax
                                            : values.size())
                            .forEach(value -> lines.add(key + "=" + value));
                });
        List<Callable<List<Result>>> ensembles = new ArrayList<>();
        for (int i = 0; i < ENSEMBLES; i++) {
            Path own = Files.createDirectory(home.resolve("ensemble" + i));
            ensembles.add(() -> run(own, base, kinds, lines));
        }
        List<Result> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(ENSEMBLES)) {
            for (Future<List<Result>> some : threads.invokeAll(ensembles)) {
                results.addAll(some.get());
            }
        }
        return results;
    }

    private static List<Result> run(Path home, String base, List<Kind> kinds, Queue<String> lines)
            throws Exception {
        List<Result> results = new ArrayList<>();
        try (RestartSite site = new RestartSite(home, base)) {
            Map<String, String> unchanged = site.files.linesOf(1);
            for (String line = lines.poll(); line != null; line = lines.poll()) {
                site.reset(1, unchanged, kinds);
                site.files.set("1:" + RestartSite.withPort(line));
                Answer answer = site.ask(1);
                boolean mayStop = answer.isYes() || answer.checkPasses();
                results.add(
                        new Result(
                                line, answer, mayStop ? site.restart(1, kinds) : Optional.empty()));
                System.out.println(results.getLast().summary());
            }
        }
        return results;
    }
}
