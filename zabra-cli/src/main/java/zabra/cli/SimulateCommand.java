package zabra.cli;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import zabra.cli.terminal.Durations;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.simulator.Outcome;
import zabra.simulator.Simulation;
import zabra.simulator.SimulationOptions;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.search.ParallelRuns;

/** {@code zabra simulate}: whole servers and clients on virtual time, with faults, by seed. */
@Command(
        name = "simulate",
        description = {
            "Simulates ensembles with faults, and checks the guarantees.",
            "",
            "Each run simulates servers, clients, network, disks and time in one thread. The seed"
                    + " decides everything that happens.",
            "A seed repeats a run exactly, as long as the code is the same."
        },
        subcommands = {SearchCommand.class, ReplayCommand.class, ScoreboardCommand.class},
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every check passed, with every seed",
            "1:a check failed",
            "2:wrong arguments"
        },
        footer = {
            "",
            "Examples:",
            "  zabra simulate --seeds 1000               a thousand runs",
            "  zabra simulate --seeds 1000 --seed 7000   another thousand",
            "  zabra simulate --seed 7042 --trace        one run, with all its events",
            "  zabra simulate --seeds 100 --servers 5",
            "  zabra simulate search                     every placement of two faults",
            "  zabra simulate scoreboard                 gains and costs of the fast failover"
        })
final class SimulateCommand extends Subcommand {
    static final int FAILURES_MAX = 10;
    private static final int PROGRESS_STEP = 100;

    @Option(names = "--seed", description = "The first seed (${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(names = "--seeds", description = "How many seeds (${DEFAULT-VALUE}).")
    private long seeds = 1;

    @Option(
            names = "--servers",
            description = "How many servers, 1 to 9; 0: as the seed says (${DEFAULT-VALUE}).")
    private int servers;

    @Option(
            names = "--millis",
            paramLabel = "DURATION",
            converter = Durations.Millis.class,
            description =
                    "Virtual time during which faults happen ("
                            + SimulationOptions.FAULTY_MILLIS_DEFAULT
                            + "ms). A bare number is milliseconds.")
    private Duration faulty = Duration.ofMillis(SimulationOptions.FAULTY_MILLIS_DEFAULT);

    @Option(
            names = "--lose-disks",
            description =
                    "Let servers lose their disks, and check that the others keep their data.")
    private boolean loseDisks;

    @Option(
            names = "--damage-files",
            description =
                    "Flip bits in logs and snapshots, and replace disks. No acknowledged write may"
                            + " be lost.")
    private boolean damageFiles;

    @Option(
            names = "--recipes",
            description =
                    "Run applications with the Java client, and check its locks, caches and"
                            + " counters.")
    private boolean recipes;

    @Option(names = "--canary", description = "Let zabra canary be the only client and judge.")
    private boolean canary;

    @Option(
            names = "--operator",
            description =
                    "Let a tired operator restore, rescue and go back. An acknowledged write may"
                            + " disappear only if a plan says so.")
    private boolean operator;

    @Option(
            names = "--procedures",
            description =
                    "Install, update and replace servers as orchestrators do. Zabra must do as well"
                            + " as ZooKeeper's rule, under which an empty voter votes at once.")
    private boolean procedures;

    @Option(names = "--trace", description = "Print everything that happens.")
    private boolean trace;

    @Mixin private ThreadsOption threads;

    private final Map<String, Long> reached = new TreeMap<>();
    private final RuleCounts counts = new RuleCounts();
    private long steps;
    private long answered;
    private long done;
    private int failures;

    @Override
    protected int run() {
        if (seeds < 1 || servers < 0 || servers > 9 || faulty.isNegative()) {
            throw report.usage("--seeds from 1, --servers 0 to 9, --millis from 0");
        }
        if (recipes && loseDisks) {
            throw report.usage(
                    "--recipes excludes --lose-disks: no lock survives the loss of its data");
        }
        if (operator && (recipes || loseDisks || damageFiles)) {
            throw report.usage("--operator excludes --recipes, --lose-disks and --damage-files");
        }
        if (canary && (operator || recipes || loseDisks || damageFiles)) {
            throw report.usage(
                    "--canary excludes --operator, --recipes, --lose-disks and --damage-files");
        }
        if (procedures) {
            return runProcedures();
        }
        PrintWriter out = report.text();
        // A trace is printed while its run lasts.
        ParallelRuns.run(
                trace ? 1 : threads.count(),
                LongStream.range(0, seeds).map(index -> seed + index).iterator(),
                each -> new Simulation(options(each, out)).run(),
                this::count);
        if (seeds > 1) {
            out.println(
                    "%d seeds from %d: %d broken; %d events, %d requests answered; rare branches: %s"
                            .formatted(done, seed, failures, steps, answered, reached));
            out.println(counts.table());
        }
        JsonObject branches = new JsonObject();
        reached.forEach(branches::put);
        report.jsonResult(
                new JsonObject()
                        .put("seeds", done)
                        .put("firstSeed", seed)
                        .put("broken", failures)
                        .put("steps", steps)
                        .put("answered", answered)
                        .put("rareBranches", branches)
                        .put("rules", rules()));
        return failures == 0 ? ExitCode.OK : ExitCode.FAILED;
    }

    private int runProcedures() {
        boolean hasLength = faulty.toMillis() != SimulationOptions.FAULTY_MILLIS_DEFAULT;
        if (canary || operator || recipes || loseDisks || damageFiles || servers > 0 || hasLength) {
            throw report.usage("--procedures takes only --seed, --seeds, --trace and --threads");
        }
        boolean isGood = new ProcedureRuns(report, seed, seeds, trace).run(threads.count());
        return isGood ? ExitCode.OK : ExitCode.FAILED;
    }

    private JsonObject rules() {
        JsonObject rules = new JsonObject();
        counts.byRule()
                .forEach((rule, count) ->
                        rules.put(
                                rule,
                                new JsonObject()
                                        .put("checked", count.checked())
                                        .put("excused", count.excused())));
        return rules;
    }

    /** A subcommand would ignore the options that stand before its name. */
    static void refuseOptionsBefore(CommandSpec subcommand) {
        List<OptionSpec> options =
                subcommand.parent().commandLine().getParseResult().matchedOptions();
        if (!options.isEmpty()) {
            String name = options.getFirst().longestName();
            throw new ParameterException(
                    subcommand.commandLine(),
                    subcommand.findOption(name) == null
                            ? subcommand.name() + " has no option " + name
                            : "put " + name + " after " + subcommand.name());
        }
    }

    /** Returns whether to go on. */
    private boolean count(Outcome outcome) {
        steps += outcome.steps();
        answered += outcome.answered();
        done++;
        counts.add(outcome.coverage().counts());
        outcome.coverage()
                .branches()
                .forEach(branch -> reached.merge(branch.name(), 1L, Long::sum));
        if (!outcome.isGood() || seeds == 1) {
            failures += outcome.isGood() ? 0 : 1;
            report.result(() -> json(outcome), outcome::report);
        } else if (done % PROGRESS_STEP == 0) {
            report.text().println(done + " of " + seeds + " seeds, " + failures + " broken");
        }
        report.text().flush();
        return failures < FAILURES_MAX;
    }

    private static JsonObject json(Outcome outcome) {
        return new JsonObject()
                .put("seed", outcome.options().seed())
                .put("good", outcome.isGood())
                .put("text", outcome.report());
    }

    private SimulationOptions options(long each, PrintWriter out) {
        SimulationOptions options =
                SimulationOptions.of(each)
                        .withServers(servers)
                        .withFaultyMillis(faulty.toMillis())
                        .withLostDisks(loseDisks)
                        .withRecipes(recipes)
                        .withOperator(operator)
                        .withCanary(canary)
                        .withDamagedFiles(damageFiles);
        return trace ? options.withTrace(out::println) : options;
    }
}
