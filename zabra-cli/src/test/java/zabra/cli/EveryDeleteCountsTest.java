package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.protocol.Zxid;

/**
 * A real server starts on the files of an {@link AccidentStory}, and the real command undoes the
 * accident. It does so exactly, or names what stays, or refuses. No finished job ever comes back.
 */
final class EveryDeleteCountsTest {
    private static final String UNDO = "undo /app ~/zoo.cfg";
    private static final Pattern LISTED =
            Pattern.compile("(?m)^  (?:.* deleted (\\d+) znodes? |and (\\d+) more, by )");
    private static final Pattern SUMS =
            Pattern.compile(
                    "/app: (\\d+)\\. [^:]+: (\\d+)\\. Staying: (\\d+)\\.(?: Deletes [^:]+:"
                            + " (\\d+))?");

    private enum Outcome {
        EXACT,
        NAMES_WHAT_STAYS,
        REFUSED_WITH_AN_EXACT_OFFER,
        REFUSED
    }

    @TempDir Path home;
    private AccidentStory story;
    private UndoServer server;
    private Map<String, String> before;

    @Test
    void twelveAccidents() throws Exception {
        assertThat(outcomes(12)).containsKeys(Outcome.EXACT, Outcome.REFUSED_WITH_AN_EXACT_OFFER);
    }

    @Test
    @Tag("soak")
    void manyAccidents() throws Exception {
        System.out.println("Outcomes: " + outcomes(Integer.getInteger("accidents.seeds", 200)));
    }

    private Map<Outcome, Integer> outcomes(int seeds) throws Exception {
        Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
        for (int seed = 0; seed < seeds; seed++) {
            Path directory = home.resolve("seed-" + seed);
            story = new AccidentStory(seed);
            story.write(directory.resolve("data"));
            try (UndoServer started = new UndoServer(directory)) {
                server = started;
                outcomes.merge(undo(), 1, Integer::sum);
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        return outcomes;
    }

    private Outcome undo() throws InterruptedException {
        before = lasting();
        String listing = server.run(UNDO + " --dry-run --verbose").out();
        Run run = server.run(UNDO + " --yes");
        checkSums(run.out());
        checkSums(listing);
        List<Long> missing = sessionsOfMissing();
        if (run.code() == 0 && missing.isEmpty()) {
            return Outcome.EXACT;
        }
        String named = listing.replaceFirst("(?s)^To take back:\n(  [^\n]*\n)+", "");
        missing.forEach(session -> assertThat(named).contains("session " + Zxid.toString(session)));
        if (run.code() == 0) {
            assertThat(run.out()).contains("Done. Deletes outside the accident, which stay: ");
        } else {
            assertThat(run.code()).as("%s", run).isEqualTo(1);
            assertThat(lasting()).isEqualTo(before);
        }
        followOffers(run);
        missing = sessionsOfMissing();
        if (!missing.isEmpty()) {
            String ids = missing.stream().map(Zxid::toString).collect(Collectors.joining(","));
            server.run(0, UNDO + " --yes --accident " + ids);
            assertThat(sessionsOfMissing()).isEmpty();
        }
        if (run.code() == 0) {
            return Outcome.NAMES_WHAT_STAYS;
        }
        return missing.isEmpty() ? Outcome.REFUSED_WITH_AN_EXACT_OFFER : Outcome.REFUSED;
    }

    /**
     * Runs the widest offer that the user can accept. An offer that warns of consumers is
     * acceptable if the story has no consumers with short sessions.
     */
    private void followOffers(Run run) {
        String output = run.out() + run.err();
        output.lines()
                .filter(line -> line.matches("(\\d\\. Take back|To take back \\d+ more).*"))
                .filter(line -> !line.contains("consumer") || !story.hasShortConsumers())
                .reduce((_, wider) -> wider)
                .ifPresent(offer -> server.runOffered(output, offer));
    }

    /** The lists add up to the printed sums, and these to all deletes of the story. */
    private void checkSums(String out) {
        long total = story.expired + story.deletes.values().stream().mapToLong(n -> n).sum();
        MatchResult sums =
                SUMS.matcher(out).results().findFirst().orElseThrow(() -> new AssertionError(out));
        long listed =
                LISTED.matcher(out)
                        .results()
                        .mapToLong(line -> number(line, 1) + number(line, 2))
                        .sum();
        assertThat(number(sums, 1)).as(out).isEqualTo(total);
        assertThat(listed)
                .as(out)
                .isEqualTo(number(sums, 2) + number(sums, 3))
                .isEqualTo(total - number(sums, 4));
    }

    private static long number(MatchResult match, int group) {
        return match.group(group) == null ? 0 : Long.parseLong(match.group(group));
    }

    /** The culprits whose znodes are not back. Fails if anything else has come back or changed. */
    private List<Long> sessionsOfMissing() throws InterruptedException {
        Map<String, String> now = lasting();
        Map<String, String> expected = new TreeMap<>(before);
        Map<String, AccidentStory.Loss> missing = new TreeMap<>(story.losses);
        for (String path : now.keySet()) {
            if (missing.containsKey(path)) {
                expected.put(path, missing.remove(path).data());
            }
        }
        assertThat(now).isEqualTo(expected);
        return missing.values().stream().map(AccidentStory.Loss::session).distinct().toList();
    }

    private Map<String, String> lasting() throws InterruptedException {
        Map<String, String> data = new TreeMap<>();
        server.tree("/app")
                .forEach((path, value) -> {
                    if (!value.ephemeral()) {
                        data.put(path, value.data());
                    }
                });
        return data;
    }
}
