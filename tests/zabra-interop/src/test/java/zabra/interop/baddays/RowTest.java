package zabra.interop.baddays;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RowTest {
    private static final Cell CELL = Cells.all().getFirst();
    private static final Attempt EQUAL = new Attempt(outcome(1000, 0), outcome(2700, 0));
    private static final Attempt SLOWER = new Attempt(outcome(1000, 0), outcome(2701, 0));

    private static Outcome outcome(long readGapMillis, int expired) {
        Outcome.Seen calm = new Outcome.Seen(200, 0, 0, 0);
        return new Outcome(
                "",
                true,
                0,
                List.of(
                        new Outcome.Server(
                                1, "leader", true, new Outcome.Seen(readGapMillis, 0, 0, 0), calm),
                        new Outcome.Server(
                                2, "follower", false, calm, new Outcome.Seen(200, 0, 0, expired))));
    }

    private static Outcome recurring(Course course) {
        return new Outcome("", true, 0, outcome(0, 0).servers().subList(1, 2), course);
    }

    private static Row row(Attempt... attempts) {
        return new Row(CELL.title(), "build", "date", List.of(attempts));
    }

    @Test
    void onlyADifferenceBeyondTheToleranceIsALoss() {
        assertThat(EQUAL.losses()).isEmpty();
        assertThat(SLOWER.losses()).containsExactly("affected reads");
        assertThat(new Attempt(outcome(0, 0), outcome(0, 1)).losses())
                .containsExactly("other sessions");
        assertThat(new Attempt(outcome(0, 10), outcome(0, 11)).losses()).isEmpty();
    }

    @Test
    void refusedSessionsAndAFailedRecoveryAreLosses() {
        Outcome good = outcome(0, 0);

        assertThat(new Attempt(good, new Outcome("", false, 1, good.servers())).losses())
                .containsExactly("recovery", "refused sessions");
    }

    @Test
    void aRecurringFaultToleratesThreeElectionsAndATick() {
        Outcome zookeeper = recurring(new Course(1, true, 10_000));

        assertThat(new Attempt(zookeeper, recurring(new Course(4, true, 15_500))).losses())
                .isEmpty();
        assertThat(new Attempt(zookeeper, recurring(new Course(5, true, 15_501))).losses())
                .containsExactly("elections", "wait");
    }

    @Test
    void anEventThatNeverComesIsALossOfItsOwn() {
        Attempt attempt =
                new Attempt(
                        recurring(new Course(0, true, 21_000)),
                        recurring(new Course(2, false, 60_000)));

        assertThat(Table.lines(new Row("recurring/hiccups", "build", "date", List.of(attempt))))
                .containsExactly(
                        "| hiccups | 0.2 / 0.2 | 0.2 / 0.2 | 2 | 0 | a lock of 20 s | over 60.0"
                                + " | 21.0 | **worse**: endless wait |");
    }

    @Test
    void theTableShowsALostRunBesideItsRepeat() {
        assertThat(Table.lines(row(SLOWER, EQUAL)))
                .satisfiesExactly(
                        first -> assertThat(first).endsWith("| run 1: **worse**: affected reads |"),
                        second -> assertThat(second).endsWith("| run 2: no worse |"));
    }

    @Test
    void onlyTheSecondLossFailsACell() {
        assertThat(row(SLOWER).decided(List.of())).isFalse();
        assertThat(row(SLOWER, EQUAL).passes(List.of())).isTrue();
        assertThat(row(SLOWER, SLOWER).decided(List.of())).isTrue();
        assertThat(row(SLOWER, SLOWER).passes(List.of())).isFalse();
    }

    @Test
    void anExplanationCoversOnlyItsCellsAndLosses() {
        assertThat(row(SLOWER).passes(List.of(new Explanation("bandwidth/", "affected reads", ""))))
                .isTrue();
        assertThat(row(SLOWER).passes(List.of(new Explanation("cut/", "affected reads", ""))))
                .isFalse();
        assertThat(row(SLOWER).passes(List.of(new Explanation("bandwidth/", "other .*", ""))))
                .isFalse();
    }

    @Test
    void aHarmThatWasNotAppliedNeverPasses() {
        Attempt broken = new Attempt(Outcome.failed(new IllegalStateException()), outcome(0, 0));

        assertThat(row(broken, broken).passes(List.of(new Explanation("", ".*", "")))).isFalse();
    }

    @Test
    void resultsSurviveARestart(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("results.json");
        Outcome outcome = recurring(new Course(1, true, 2));
        Row recurring =
                new Row(
                        "recurring/pauses",
                        "build",
                        "date",
                        List.of(new Attempt(outcome, outcome)));
        new Results(file).put(row(SLOWER, EQUAL));
        new Results(file).put(recurring);

        assertThat(new Results(file).of(CELL)).contains(row(SLOWER, EQUAL));
        assertThat(new Results(file).of(RecurringFault.PAUSES)).contains(recurring);
    }
}
