package zabra.cli.ensemble;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.admin.reports.LeaderMove;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.client.Connections;
import zabra.cli.terminal.Durations;
import zabra.cli.terminal.ShutdownHook;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.tools.connect.AdminClient;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.LocalTarget;
import zabra.tools.connect.Purpose;
import zabra.tools.ensemble.ChangeRequest;
import zabra.tools.ensemble.ChangeRunner;
import zabra.tools.ensemble.EnsembleAdmin;
import zabra.tools.ensemble.EnsembleReport;
import zabra.tools.ensemble.GiveUpRun;
import zabra.tools.ensemble.MembershipChange;
import zabra.tools.ensemble.RemoteEnsemble;

/** Shows the members of an ensemble, and changes them. */
@Command(
        name = "ensemble",
        description = {
            "Shows or changes the members, or moves the leader.",
            "",
            "Clients go on meanwhile. A change ends when the ensemble serves with its new members."
                + " Until then you may press Ctrl-C at any time: the change is made as a whole or"
                + " not at all.",
            "",
            "In an outage, give-up ends the wait of empty voters for an absent voter. It says what"
                    + " may be lost, and asks."
        },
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
            "  zabra ensemble remove 4 zoo.cfg    as the user of a server on this machine",
            "  zabra ensemble promote 6           an observer becomes a voter",
            "  zabra ensemble demote 6            a voter becomes an observer",
            "  zabra ensemble lead 2 zoo.cfg      server 2 becomes the leader",
            "  zabra ensemble give-up 3 zoo.cfg   the others stop waiting for server 3"
        })
public final class EnsembleCommand extends Subcommand {
    private static final Duration PAUSE = Duration.ofMillis(500);

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ACTION",
            preprocessor = ConnectionOptions.InsteadOfAction.class,
            description =
                    "One of add, remove, replace, promote, demote, lead and give-up. Without it:"
                            + " show the members.")
    private ChangeRequest.Action action;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "SERVER",
            description =
                    "The number of a member, or the line of a new server as zoo.cfg has it, in"
                            + " quotes. A zoo.cfg at the end is the same as --local.")
    private List<String> words = new ArrayList<>();

    /** This command finds the zoo.cfg among its words. */
    @Mixin
    private final ConnectionOptions connection =
            ConnectionOptions.without(ConnectionOptions.LOCAL_ARGUMENT);

    @Option(
            names = "--dry-run",
            description = "Say what would happen, and whether it is possible. Change nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask before give-up, which may lose acknowledged writes.")
    private boolean yes;

    @Option(
            names = "--observer-first",
            description =
                    "Add a new server as an observer before it connects. Servers that log in to"
                            + " each other by Kerberos accept only the hosts of members.")
    private boolean observerFirst;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "10m",
            converter = Durations.Seconds.class,
            description =
                    "How long a new or waiting server may take to start and to copy the data (10m)."
                            + " A bare number is seconds.")
    private Duration timeout;

    @Override
    protected int run() throws IOException, InterruptedException {
        if (!words.isEmpty()
                && !words.getLast().matches("\\d+|.*=.*")
                && ConnectionOptions.isPlace(words.getLast())) {
            connection.takeLocal(words.removeLast());
        }
        return action == ChangeRequest.Action.GIVE_UP ? giveUp() : showOrChange();
    }

    private int giveUp() throws IOException, InterruptedException {
        List<Long> absent;
        try {
            absent = ChangeRequest.numbers(action, words);
        } catch (IllegalArgumentException e) {
            throw report.usage(e.getMessage(), e);
        }
        connection.announce();
        try (AdminClient servers = new AdminClient(endpoints(), Purpose.MEMBERS)) {
            GiveUpRun run = new GiveUpRun(servers, absent);
            ChangeRunner.DryRun plan = run.plan();
            if (dryRun) {
                return show(plan);
            }
            if (!plan.possible()) {
                throw new IOException(String.join(" ", plan.lines()) + " Nothing was changed");
            }
            plan.lines().forEach(report::say);
            if (!yes) {
                report.confirm();
            }
            try (var _ =
                    new ShutdownHook(() -> report.err().println("\nStopped. " + run.state()))) {
                run.apply(timeout, PAUSE, report::progress);
            }
            report.result(
                    () -> new JsonObject().put("givenUp", absent),
                    () -> "Done. Clients can write again.");
            return 0;
        }
    }

    private int showOrChange() throws IOException, InterruptedException {
        Optional<ChangeRequest> request;
        try {
            request = Optional.ofNullable(action).map(what -> ChangeRequest.parse(what, words));
        } catch (IllegalArgumentException e) {
            throw report.usage(e.getMessage(), e);
        }
        if (action == null && !words.isEmpty()) {
            throw report.usage("Give the zoo.cfg last");
        }
        if (dryRun && request.isEmpty()) {
            throw report.usage("--dry-run needs an action");
        }
        if (request.isPresent()) {
            connection.announce();
        }
        try (RemoteEnsemble live = new RemoteEnsemble(endpoints())) {
            if (action == ChangeRequest.Action.LEAD) {
                return lead(live, request.orElseThrow().server());
            }
            if (request.isEmpty()) {
                return show(live.look());
            }
            EnsembleStatus status = live.readStatus(request.flatMap(ChangeRequest::newcomer));
            Optional<MembershipChange> change =
                    MembershipChange.of(request.get(), status.membership());
            if (change.isPresent()) {
                ChangeRunner runner = runner(live);
                if (dryRun) {
                    return show(runner.dryRun(change.get(), status));
                }
                try (var _ =
                        new ShutdownHook(
                                () -> report.err().println("\nStopped. " + runner.state()))) {
                    return show(runner.run(change.get(), status, observerFirst));
                }
            }
            if (action == ChangeRequest.Action.REMOVE) {
                long sid = request.orElseThrow().server();
                report.note(
                        "Nothing to do: "
                                + MembershipChange.unknown(sid, status.membership())
                                + ".");
            } else {
                report.note("Nothing to do: the members are already as you want them.");
            }
            return show(status);
        }
    }

    private Endpoints endpoints() throws IOException, InterruptedException {
        boolean withoutLocalServer =
                action == null
                        && connection.isLocal()
                        && connection.location().isConfigured()
                        && LocalTarget.ifRunning(connection.location()).isEmpty();
        return withoutLocalServer
                ? new Connections(connection).endpointsOfAnyMember()
                : new Connections(connection).endpoints();
    }

    private int lead(RemoteEnsemble live, long sid) throws IOException, InterruptedException {
        LeaderMove move = live.moveLeader(sid, dryRun);
        if (dryRun) {
            return show(new ChangeRunner.DryRun(move.succeeded(), List.of(move.text() + ".")));
        }
        if (!move.succeeded()) {
            throw new IOException(move.text());
        }
        report.result(() -> new JsonObject().put("leader", sid), () -> move.text() + ".");
        return 0;
    }

    private ChangeRunner runner(EnsembleAdmin live) {
        return new ChangeRunner(live, report::note, report::progress, timeout, PAUSE);
    }

    private int show(EnsembleStatus status) {
        EnsembleReport members = new EnsembleReport(status);
        JsonObject json = members.json();
        if (!status.isSilent() && status.servers().stream().noneMatch(MemberStatus::serves)) {
            String message =
                    "No server serves clients"
                            + MemberStatus.whyIdle(status.servers())
                                    .map(why -> ": " + why)
                                    .orElse("");
            // Released programs read these fields if there is no quorum.
            json.put("error", ErrorCode.CONNECTIONLOSS.name())
                    .put("path", Paths.ROOT)
                    .put("message", message);
            report.note("zabra: " + Printable.line(message));
        }
        if (report.isJson()) {
            report.out().println(json);
        } else {
            members.print(report.out());
        }
        return members.hasQuorum() ? 0 : 1;
    }

    private int show(ChangeRunner.DryRun run) {
        report.result(
                () -> new JsonObject().put("possible", run.possible()).put("text", run.lines()),
                () -> String.join("\n", run.lines()));
        return run.possible() ? 0 : 1;
    }
}
