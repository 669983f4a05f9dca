package zabra.cli;

import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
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
            "  zabra simulate replay 'c1 create /a; kill s3 before ACK from s1 to s3'",
            "",
            "Steps, for the clients c1 to c9 and the servers s1 to s4:",
            "  c1 connect s2 [TIMEOUT]   c1 REQUEST [ARGUMENT] [&]   c1 leave   c1 xids XIDS",
            "  FAULT [s3] [before PACKET [NUMBER] from s1 to s3]",
            "  wait MILLIS   heal   with SETTING   seed NUMBER",
            ""
        })
final class ReplayCommand extends Subcommand {
    @Parameters(
            paramLabel = "SCHEDULE",
            description = "Steps in one argument, with semicolons or line breaks between them.")
    private String text;

    @Option(names = "--trace", description = "Print everything that happens.")
    private boolean trace;

    private CommandSpec spec;

    /** Also ends the help with the words of a schedule. */
    @Spec
    void setSpec(CommandSpec command) {
        spec = command;
        var help = command.usageMessage();
        help.footer(
                Stream.concat(Stream.of(help.footer()), Schedule.words().stream())
                        .toArray(String[]::new));
    }

    @Override
    protected int run() {
        SimulateCommand.refuseOptionsBefore(spec);
        Schedule schedule;
        try {
            schedule = Schedule.parse(text);
        } catch (IllegalArgumentException e) {
            throw report.usage(e.getMessage(), e);
        }
        if (schedule.lines().isEmpty()) {
            throw report.usage("the schedule is empty. The shortest one is: heal");
        }
        Replay.Result result = Replay.run(schedule, trace ? report.text()::println : null);
        Violation violation = result.violation();
        boolean good = violation == null && result.missed().isEmpty();
        report.result(
                () ->
                        json(schedule, violation)
                                .put("missed", result.missed())
                                .put("instead", result.instead())
                                .put("good", good),
                () -> {
                    if (violation != null) {
                        return new Finding(schedule, violation).report();
                    }
                    return good ? "good" : missed(result);
                });
        return good ? ExitCode.OK : ExitCode.FAILED;
    }

    private static String missed(Replay.Result result) {
        return "No rule is broken, but no packet came for: "
                + String.join("; ", result.missed())
                + "\nWhile the first fault of this list waited, "
                + (result.instead().isEmpty()
                        ? "no packet came at all. It must follow a step that waits."
                        : "these packets came:\n  " + String.join("\n  ", result.instead()));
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
