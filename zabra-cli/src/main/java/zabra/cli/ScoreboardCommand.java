package zabra.cli;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.simulator.scoreboard.Figure;
import zabra.simulator.scoreboard.Incident;
import zabra.simulator.scoreboard.Score;
import zabra.simulator.scoreboard.Scoreboard;
import zabra.simulator.scoreboard.Timing;
import zabra.simulator.search.ParallelRuns;

/** {@code zabra simulate scoreboard}: what the fast failover gains and costs. */
@Command(
        name = "scoreboard",
        description = {
            "Compares the fast failover with ZooKeeper's timing.",
            "",
            "Each seed is one simulated incident: with lasting, brief or recurring faults, or a"
                    + " failover on slow links or disks. It runs twice: with the default"
                    + " failover.timeoutMs, and with 0.",
            "An outage is the time without writes. A bystander is a client of a server without a"
                    + " lasting fault."
        },
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every check passed, in every incident",
            "1:a check failed, or the output was closed before the end",
            "2:wrong arguments"
        },
        footer = {
            "",
            "Examples:",
            "  zabra simulate scoreboard                       the table for 500 incidents",
            "  zabra simulate scoreboard --seeds 2000 --list   also a line for each",
            "  zabra simulate scoreboard --seed 42 --seeds 1 --trace"
        })
final class ScoreboardCommand extends Subcommand {
    /** The scores stay in memory. */
    private static final int SEEDS_MAX = 100_000;

    @Option(names = "--seed", description = "The first seed (${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(names = "--seeds", description = "How many seeds (${DEFAULT-VALUE}).")
    private long seeds = 500;

    @Option(names = "--list", description = "Print the faults and the result of each incident.")
    private boolean list;

    @Option(names = "--trace", description = "Print everything that happens.")
    private boolean trace;

    @Mixin private ThreadsOption threads;

    @Spec private CommandSpec spec;

    private final Scoreboard board = new Scoreboard();
    private long done;
    private long broken;

    @Override
    protected int run() {
        SimulateCommand.refuseOptionsBefore(spec);
        if (seeds < 1 || seeds > SEEDS_MAX) {
            throw report.usage("--seeds must be from 1 to " + SEEDS_MAX);
        }
        // A trace is printed while its incident lasts.
        ParallelRuns.run(
                trace ? 1 : threads.count(),
                LongStream.range(0, seeds).map(index -> seed + index).iterator(),
                this::runBoth,
                this::count);
        if (done < seeds) {
            report.note("zabra: the scoreboard has stopped, because its output is closed");
            return ExitCode.FAILED;
        }
        report.result(
                this::json,
                () ->
                        "%s%n%d seeds from %d: %d broken"
                                .formatted(board.table(), done, seed, broken));
        return broken == 0 ? ExitCode.OK : ExitCode.FAILED;
    }

    private List<Score> runBoth(long each) {
        return Arrays.stream(Timing.values())
                .map(timing -> Incident.run(each, timing, trace ? report.text()::println : null))
                .toList();
    }

    /** Returns whether to go on. */
    private boolean count(List<Score> scores) {
        for (Score score : scores) {
            board.add(score);
            broken += score.broken().isPresent() ? 1 : 0;
            if (list || trace || score.broken().isPresent()) {
                report.result(() -> json(score), score::text);
            }
        }
        done++;
        report.progress(done + " of " + seeds + " seeds");
        return !report.out().checkError();
    }

    private static JsonObject json(Score score) {
        return new JsonObject()
                .put("seed", score.seed())
                .put("timing", camelCase(score.timing()))
                .put("good", score.broken().isEmpty())
                .put("outageMillis", score.outageMillis())
                .put("text", score.text());
    }

    private JsonObject json() {
        JsonObject all =
                new JsonObject().put("seeds", done).put("firstSeed", seed).put("broken", broken);
        for (Timing timing : Timing.values()) {
            JsonObject figures = new JsonObject();
            for (Figure figure : Figure.values()) {
                board.figure(figure, timing).ifPresent(value -> put(figures, figure, value));
            }
            all.put(camelCase(timing), figures);
        }
        return all;
    }

    private static void put(JsonObject figures, Figure figure, long value) {
        if (value == Score.NEVER) {
            figures.put(camelCase(figure), "never");
        } else {
            figures.put(camelCase(figure), value);
        }
    }

    private static String camelCase(Enum<?> constant) {
        StringBuilder name = new StringBuilder();
        for (String word : constant.name().split("_", -1)) {
            String lower = word.toLowerCase(Locale.ROOT);
            name.append(name.isEmpty() ? lower : word.charAt(0) + lower.substring(1));
        }
        return name.toString();
    }
}
