package zabra.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.simulator.check.Violation;
import zabra.simulator.search.Finding;
import zabra.simulator.search.Replay;
import zabra.simulator.search.Schedule;

/** {@code zabra simulate replay}: one schedule of the search. */
@Command(
        name = "replay",
        description = "Runs one schedule of faults, such as the search prints.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every check passed",
            "1:a check failed, or a fault of the schedule did not happen",
            "2:wrong arguments"
        },
        footer = {
            "",
            "Example:",
            "  zabra simulate replay 'c1 create /a; kill s3 before ACK from s1 to s3'"
        })
final class ReplayCommand extends Subcommand {
    @Parameters(paramLabel = "SCHEDULE", description = "Steps, with semicolons between them.")
    private String text;

    @Option(names = "--trace", description = "Print everything that happens.")
    private boolean trace;

    @Override
    protected int run() {
        Schedule schedule;
        try {
            schedule = Schedule.parse(text);
        } catch (IllegalArgumentException e) {
            throw report.usage(e.getMessage(), e);
        }
        Replay.Result result = Replay.run(schedule, trace ? report.text()::println : null);
        Violation violation = result.violation();
        boolean good = violation == null && result.missed().isEmpty();
        report.result(
                () -> json(schedule, violation).put("missed", result.missed()).put("good", good),
                () -> {
                    if (violation != null) {
                        return new Finding(schedule, violation).report();
                    }
                    return good
                            ? "good"
                            : "No rule is broken, but no packet came for: "
                                    + String.join("; ", result.missed());
                });
        return good ? ExitCode.OK : ExitCode.FAILED;
    }

    /**
     * @param violation null if all rules held
     */
    static JsonObject json(Schedule schedule, Violation violation) {
        JsonObject object = new JsonObject().put("schedule", schedule.toString());
        return violation == null
                ? object
                : object.put("rule", violation.rule())
                        .put("text", new Finding(schedule, violation).report());
    }
}
