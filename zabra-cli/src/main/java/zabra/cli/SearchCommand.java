package zabra.cli;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.simulator.search.Finding;
import zabra.simulator.search.Search;
import zabra.simulator.search.SearchOptions;
import zabra.simulator.search.Tally;

/** {@code zabra simulate search}: every placement of a few faults in small scripts. */
@Command(
        name = "search",
        description = {
            "Tries every placement of two faults in small scripts.",
            "",
            "It also tries a sample of three faults. Three simulated servers run each schedule from"
                + " their start. A schedule that breaks a rule is shrunk to its fewest steps, and"
                + " printed."
        },
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every check passed, in every schedule",
            "1:a check failed, or the output was closed before the end",
            "2:wrong arguments"
        },
        footer = {
            "",
            "Examples:",
            "  zabra simulate search                         everything",
            "  zabra simulate search --faults 1 --sample 0   single faults",
            "  zabra simulate search --script move --slice 10"
        })
final class SearchCommand extends Subcommand {
    @Option(
            names = "--script",
            paramLabel = "NAME",
            split = ",",
            completionCandidates = Scripts.class,
            description = "Only these scripts: ${COMPLETION-CANDIDATES}.")
    private List<String> scripts = new ArrayList<>();

    @Option(
            names = "--faults",
            description = "Try every placement of so many faults, 0 to 2 (${DEFAULT-VALUE}).")
    private int faults = 2;

    @Option(
            names = "--slice",
            description = "Try only one in so many placements of each fault (${DEFAULT-VALUE}).")
    private int slice = 1;

    @Option(
            names = "--sample",
            description = "Schedules with three faults, for each script (${DEFAULT-VALUE}).")
    private int sample = SearchOptions.SAMPLE_DEFAULT;

    @Option(names = "--seed", description = "Chooses the slice and the sample (${DEFAULT-VALUE}).")
    private long seed = 1;

    @Mixin private ThreadsOption threads;

    @Spec private CommandSpec spec;

    private int findings;
    private boolean outputClosed;

    static final class Scripts implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return SearchOptions.allScripts().iterator();
        }
    }

    @Override
    protected int run() {
        SimulateCommand.refuseOptionsBefore(spec);
        Tally all = Search.run(options(), new Output());
        if (outputClosed) {
            report.note("zabra: the search has stopped, because its output is closed");
            return ExitCode.FAILED;
        }
        report.result(
                () -> json(new JsonObject(), all).put("findings", findings),
                () ->
                        "%d schedules: %d broken; rare branches: %s"
                                .formatted(all.schedules(), all.broken(), all.branches()));
        return all.broken() == 0 ? ExitCode.OK : ExitCode.FAILED;
    }

    private SearchOptions options() {
        List<String> chosen = scripts.isEmpty() ? SearchOptions.allScripts() : scripts;
        try {
            return new SearchOptions(chosen, faults, slice, sample, seed, threads.count());
        } catch (IllegalArgumentException e) {
            throw report.usage(e.getMessage(), e);
        }
    }

    private static JsonObject json(JsonObject object, Tally tally) {
        JsonObject branches = new JsonObject();
        tally.branches().forEach((branch, count) -> branches.put(branch.name(), count));
        return object.put("schedules", tally.schedules())
                .put("broken", tally.broken())
                .put("rareBranches", branches);
    }

    private final class Output implements Search.Listener {
        @Override
        public void progress(String script, int count, int done, int parts, Tally all) {
            report.progress(
                    "%s: %d%%; %d schedules so far"
                            .formatted(title(script, count), 100L * done / parts, all.schedules()));
        }

        @Override
        public void searched(String script, int count, Tally these) {
            if (count > 0 || faults == 0) {
                report.result(
                        () ->
                                json(
                                        new JsonObject().put("script", script).put("faults", count),
                                        these),
                        () ->
                                "%s: %d schedules, %d broken"
                                        .formatted(
                                                title(script, count),
                                                these.schedules(),
                                                these.broken()));
                report.out().flush();
            }
        }

        @Override
        public boolean wantsMore() {
            outputClosed = report.out().checkError();
            return !outputClosed;
        }

        @Override
        public boolean found(String script, Finding finding) {
            report.result(
                    () ->
                            ReplayCommand.json(finding.schedule(), finding.violation())
                                    .put("script", script),
                    () -> script + ": " + finding.report());
            report.out().flush();
            return ++findings < SimulateCommand.FAILURES_MAX;
        }

        private static String title(String script, int count) {
            return script + " with " + count + (count == 1 ? " fault" : " faults");
        }
    }
}
