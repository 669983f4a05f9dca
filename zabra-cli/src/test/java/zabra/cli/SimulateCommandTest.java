package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SimulateCommandTest {
    @Test
    void oneSeedIsReportedInOneLine() {
        Run run = Run.of("simulate", "--seed", "7", "--servers", "1", "--millis", "2000");
        assertThat(run.code()).isZero();
        assertThat(run.out()).startsWith("seed 7: good").hasLineCount(1);
    }

    @Test
    void theTraceIsPrintedOnDemand() {
        String[] command = {"simulate", "--servers", "1", "--millis", "1000", "--trace"};
        Run run = Run.of(command);
        assertThat(run.out()).contains("s1#1 starts").contains("seed 1: good");
        assertThat(Run.of(command).out()).isEqualTo(run.out());
    }

    @Test
    void manySeedsAreSummedUp() {
        Run run = Run.of("simulate", "--seeds", "3", "--servers", "1", "--millis", "1000");
        assertThat(run.code()).isZero();
        assertThat(run.out()).startsWith("3 seeds from 1: 0 broken");
    }

    @Test
    void countsTheSeedsThatReachARareBranch() {
        Run run = Run.of("simulate", "--seeds", "12", "--servers", "3", "--millis", "5000");
        assertThat(run.out()).containsPattern("rare branches: \\{.*SNAPSHOT_SYNC=\\d+");
    }

    @Test
    void theOutputDoesNotDependOnTheThreads() {
        String line = "simulate --seeds 6 --servers 1 --millis 1000 --json --threads ";
        Run one = Run.of((line + 1).split(" "));
        assertThat(one.out()).contains("\"seeds\":6");
        assertThat(Run.of((line + 3).split(" "))).isEqualTo(one);
    }

    @Test
    void whatMakesNoSenseIsRefused() {
        assertThat(Run.of("simulate", "--servers", "10").code()).isEqualTo(ExitCode.INVALID);
        assertThat(Run.of("simulate", "--threads", "0").code()).isEqualTo(ExitCode.INVALID);
    }
}
