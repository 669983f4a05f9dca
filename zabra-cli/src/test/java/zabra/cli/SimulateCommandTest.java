package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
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
    void countsHowOftenEachRuleWasCheckedAndExcused() {
        String line = "simulate --seeds 3 --servers 1 --millis 1000";
        assertThat(Run.of(line.split(" ")).out())
                .contains("checked    excused  rule")
                .containsPattern(" 3 +0  healed servers serve");
        assertThat(Run.of((line + " --json").split(" ")).out())
                .contains("\"healed servers serve\":{\"checked\":3,\"excused\":0}");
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
    void proceduresPrintTheCountsOfBothRules() {
        Run run = Run.of("simulate --procedures --seeds 3".split(" "));
        assertThat(run.code()).isZero();
        assertThat(run.out())
                .startsWith("3 procedures from 1: 0 broken")
                .containsPattern("[1-9]\\d*  of these, Zabra serves at the end")
                .containsPattern("[1-9]\\d*  of these, ZooKeeper's rule serves at the end");
        assertThat(Run.of("simulate --procedures --servers 3".split(" ")).code()).isEqualTo(2);
    }

    @Test
    void theSearchCountsItsSchedules() {
        Run run = Run.of("simulate search --script move --faults 0 --sample 2 --json".split(" "));
        assertThat(run.code()).isZero();
        assertThat(run.out().lines().toList().getLast())
                .startsWith("{\"schedules\":3,\"broken\":0");
    }

    @Test
    void aScheduleIsReplayed() {
        Run run =
                Run.of(
                        "simulate",
                        "replay",
                        "c1 create /a; kill s3 before ACK from s1 to s3",
                        "--trace");
        assertThat(run.code()).isZero();
        assertThat(run.out()).contains("s3#1 is killed").endsWith("good\n");
    }

    @Test
    void aFaultThatDidNotHappenIsNoSuccess() {
        Run run = Run.of("simulate", "replay", "c1 get /a; kill s3 before TRUNC from s1 to s3");
        assertThat(run.code()).isEqualTo(ExitCode.FAILED);
        assertThat(run.out()).contains("no packet came for: kill s3 before TRUNC");
        assertThat(run.out()).contains("these packets came:", "\n  GET_DATA from c1 to s1\n");
    }

    @Test
    void anOptionBeforeItsSubcommandIsNotIgnored() {
        Run run = Run.of("simulate --seed 5 search --script move --faults 0 --sample 0".split(" "));
        assertThat(run.code()).isEqualTo(ExitCode.INVALID);
        assertThat(run.err()).contains("put --seed after search");
        assertThat(Run.of("simulate", "--recipes", "replay", "heal").err())
                .contains("replay has no option --recipes");
        assertThat(Run.of("simulate", "--json", "replay", "heal").out())
                .contains("\"error\":\"INVALID\"");
    }

    @Test
    void theSearchStopsWhenItsOutputIsClosed() {
        PrintWriter closed = new PrintWriter(new StringWriter());
        closed.close();
        StringWriter err = new StringWriter();
        String[] command = "simulate search --faults 0 --sample 0".split(" ");
        assertThat(Main.execute(closed, new PrintWriter(err, true), _ -> false, command))
                .isEqualTo(ExitCode.FAILED);
        assertThat(err.toString()).contains("the search has stopped");
    }

    @Test
    void theHelpListsTheWordsOfASchedule() {
        assertThat(Run.of("simulate", "replay", "--help").out())
                .containsOnlyOnce("Faults: kill, reset")
                .contains("Requests: create", "Settings: local-sessions");
    }

    @Test
    void whatMakesNoSenseIsRefused() {
        assertThat(Run.of("simulate", "--servers", "10").code()).isEqualTo(ExitCode.INVALID);
        assertThat(Run.of("simulate", "--threads", "0").code()).isEqualTo(ExitCode.INVALID);
        assertThat(Run.of("simulate", "search", "--script", "x").err()).contains("move, timeout");
        assertThat(Run.of("simulate", "replay", "kill").err()).contains("name a server");
        assertThat(Run.of("simulate", "replay", " ;").err()).contains("the schedule is empty");
        assertThat(Run.of("simulate", "search", "--sample", "2000000000").err())
                .contains("--sample 0 to");
    }

    @Test
    void theScoreboardPrintsBothTimings() {
        Run run = Run.of("simulate scoreboard --seeds 2 --list".split(" "));

        assertThat(run.code()).isZero();
        assertThat(run.out())
                .contains("seed 1, fast failover, alone", "seed 2, ZooKeeper's timing")
                .containsPattern("lasting: incidents +2 +2")
                .doesNotContain("recurring");
        assertThat(Run.of("simulate scoreboard --seeds 1 --json".split(" ")).out())
                .contains("\"fastFailover\"", "\"lastingLongestMillis\"");
        assertThat(Run.of("simulate scoreboard --seeds 0".split(" ")).err())
                .contains("--seeds must be from 1 to");
    }
}
