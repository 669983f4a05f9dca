package zabra.cli.ensemble;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import zabra.cli.client.Access;
import zabra.cli.terminal.ProgressLine;
import zabra.client.ConnectString;
import zabra.consensus.quorum.Member;
import zabra.json.JsonObject;

/** Shows the members of an ensemble, and changes them. */
@Command(
        name = "ensemble",
        description = {
            "Shows who belongs to a running ensemble, and adds, removes or replaces one server"
                    + " while clients go on.",
            "",
            "A change ends when the ensemble serves with its new members. Until then you may press"
                    + " Ctrl-C at any time: the change is made as a whole or not at all."
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:a leader serves; the change is made, or would be possible",
            "1:nobody serves; the change was refused, or is not complete; the last line says which",
            "2:wrong arguments",
            "130:Ctrl-C; the last line says what was changed"
        },
        footer = {
            "",
            "Examples:",
            "  zabra ensemble --server zk1:2181",
            "  zabra ensemble add '4=zk4:2888:3888;2181' --dry-run",
            "  zabra ensemble add '4=zk4:2888:3888;2181' --auth-file super.txt",
            "  zabra ensemble replace 2 '5=zk5:2888:3888;2181'",
            "  zabra ensemble remove 4",
            "  zabra ensemble promote 6           an observer becomes a voter",
            "  zabra ensemble demote 6            a voter becomes an observer"
        })
public final class EnsembleCommand implements Callable<Integer> {
    private static final Duration PAUSE = Duration.ofMillis(500);

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ACTION",
            description = "add, remove, replace, promote or demote. Without it: show the members.")
    private Wish.Action action;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "SERVER",
            description =
                    "The number of a member, or the line of a new server as zoo.cfg has it, in"
                            + " quotes.")
    private final List<String> words = new ArrayList<>();

    @Option(
            names = {"-s", "--server"},
            paramLabel = "HOST:PORT",
            defaultValue = "localhost:2181",
            description = "One server of the ensemble, or more with commas (localhost:2181).")
    private String servers;

    @Mixin private Access access;

    @Option(
            names = "--dry-run",
            description = "Say what would happen, and whether it is possible. Change nothing.")
    private boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "600",
            description = "How long a new server may take to start and to copy the data (600).")
    private int timeoutSeconds;

    @Option(names = "--json", description = "Print the result as one JSON object.")
    private boolean json;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        ConnectString places;
        Optional<Wish> wish;
        try {
            places = ConnectString.parse(servers);
            wish = Optional.ofNullable(action).map(what -> Wish.parse(what, words));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
        if (dryRun && wish.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--dry-run needs an action");
        }
        try (LiveServers live = new LiveServers(places.servers(), access)) {
            Survey survey = live.look(wish.flatMap(Wish::newcomer));
            Optional<Change> change =
                    wish.isEmpty()
                            ? Optional.empty()
                            : Change.of(wish.get(), survey.membership(), live.clientPort());
            if (change.isPresent()) {
                return dryRun
                        ? describe(change.get(), survey, course(live))
                        : make(change.get(), survey, course(live));
            }
            if (wish.isPresent()) {
                say("Nothing to do: the members are already as you want them.");
            }
            return show(survey);
        }
    }

    private void say(String line) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(line);
        err.flush();
    }

    private Course course(Servers live) {
        return new Course(
                live,
                this::say,
                ProgressLine.on(spec.commandLine().getErr(), !json),
                Duration.ofSeconds(timeoutSeconds),
                PAUSE);
    }

    private int show(Survey survey) {
        PrintWriter out = spec.commandLine().getOut();
        SurveyReport report = new SurveyReport(survey);
        if (json) {
            out.println(report.json());
        } else {
            report.print(out);
        }
        return survey.hasQuorum() ? 0 : 1;
    }

    private int make(Change change, Survey before, Course course)
            throws IOException, InterruptedException {
        Thread farewell = new Thread(() -> say("\nStopped. " + course.state()), "farewell");
        Runtime.getRuntime().addShutdownHook(farewell);
        try {
            Survey after = course.run(change, before);
            if (change.leaving() >= 0) {
                say(
                        "Server "
                                + change.leaving()
                                + " does not belong to the ensemble any more. If it still runs,"
                                + " stop it.");
            }
            return show(after);
        } finally {
            forget(farewell);
        }
    }

    private static void forget(Thread farewell) {
        try {
            Runtime.getRuntime().removeShutdownHook(farewell);
        } catch (IllegalStateException e) {
            // It runs already.
        }
    }

    private int describe(Change change, Survey survey, Course course)
            throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        lines.add(change.text() + ".");
        lines.addAll(Sentences.warnings(change.present(), change.next()));
        Optional<String> obstacle = course.obstacle(change, survey);
        Optional<Member> newcomer = change.newcomer();
        if (obstacle.isPresent()) {
            lines.add("It is not possible now. " + obstacle.get() + ".");
        } else if (newcomer.isPresent() && !survey.hasCaughtUp(newcomer.get().sid())) {
            String state =
                    survey.seat(newcomer.get().sid()).map(Seat::state).orElse("does not answer");
            lines.add(
                    "It is possible as soon as server "
                            + newcomer.get().sid()
                            + " follows. At present it "
                            + state
                            + ".");
            lines.addAll(Sentences.start(change, newcomer.get()));
        } else {
            lines.add("It is possible now.");
        }
        lines.add("Nothing was changed.");
        print(lines, obstacle.isEmpty());
        return obstacle.isEmpty() ? 0 : 1;
    }

    private void print(List<String> lines, boolean possible) {
        PrintWriter out = spec.commandLine().getOut();
        if (!json) {
            lines.forEach(out::println);
            return;
        }
        out.println(new JsonObject().put("possible", possible).put("text", lines));
    }
}
