package zabra.cli.load;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import zabra.admin.review.LimitReview;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.terminal.Failure;
import zabra.peer.tenant.LimitRule;
import zabra.tools.load.Limits;
import zabra.tools.load.LoadText;

/** {@code zabra limit}. */
@Command(
        name = "limit",
        description = "Lists, sets or removes limits for clients and paths.",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  zabra limit list",
            LimitsCommand.SET_EXAMPLE,
            "  zabra limit remove batch zoo.cfg",
            "",
            "For more about setting a limit: zabra limit set --help"
        })
public final class LimitsCommand extends AdminCommand {
    static final String SET_EXAMPLE =
            "  zabra limit set batch --path /batch --requests 500 --report-only";

    enum Action {
        LIST,
        SET,
        REMOVE
    }

    private final Map<String, String> fields = new TreeMap<>();
    private Action action = Action.LIST;

    @Spec private CommandSpec spec;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ACTION",
            preprocessor = ConnectionOptions.InsteadOfAction.class,
            description =
                    "One of list, set and remove (list). set replaces a limit of the same name.")
    void action(Action given) {
        action = given;
        if (action == Action.SET) {
            describeSet(spec.usageMessage());
        }
    }

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "The name of the limit.")
    private String name;

    @Option(
            names = "--per-session",
            order = 9,
            description = "Each session gets the numbers, instead of all together.")
    private boolean perSession;

    @Option(names = "--report-only", order = 10, description = "Only count what exceeds the limit.")
    private boolean reportOnly;

    @Option(
            names = "--path",
            order = 1,
            paramLabel = "PATH",
            description = "Applies to this subtree.")
    void path(String value) {
        fields.put("path", value);
    }

    @Option(
            names = "--identity",
            order = 2,
            paramLabel = "SCHEME:NAME",
            description = "Applies to clients with this identity.")
    void identity(String value) {
        fields.put("identity", value);
    }

    @Option(
            names = "--address",
            order = 3,
            paramLabel = "IP[/BITS]",
            description = "Applies to clients from this address or network.")
    void address(String value) {
        fields.put("address", value);
    }

    @Option(
            names = "--requests",
            order = 4,
            paramLabel = "N",
            description = "Requests a second. More are delayed.")
    void requests(String value) {
        fields.put("requests", value);
    }

    @Option(
            names = "--bytes",
            order = 5,
            paramLabel = "N",
            description = "Bytes of requests and replies a second. More are delayed.")
    void bytes(String value) {
        fields.put("bytes", value);
    }

    @Option(
            names = "--watches",
            order = 6,
            paramLabel = "N",
            description = "Watches. More are refused.")
    void watches(String value) {
        fields.put("watches", value);
    }

    @Option(
            names = "--sessions",
            order = 7,
            paramLabel = "N",
            description = "Sessions. New ones are refused.")
    void sessions(String value) {
        fields.put("sessions", value);
    }

    @Option(
            names = "--ephemerals",
            order = 8,
            paramLabel = "N",
            description = "Ephemerals. More are refused.")
    void ephemerals(String value) {
        fields.put("ephemerals", value);
    }

    /**
     * Gives {@code limit set} its own help. It is no subcommand, because options may precede it.
     */
    private static void describeSet(UsageMessageSpec help) {
        help.customSynopsis("zabra limit set [OPTIONS] NAME [zoo.cfg]")
                .description(
                        "Sets a limit, or replaces the limit that has this name.",
                        "",
                        "Choose the clients with --path, --identity or --address. Then give at"
                                + " least one number. Each server applies the numbers to its own"
                                + " clients.",
                        "",
                        "Try a new limit with --report-only first. zabra limit list then shows what"
                                + " the limit would have delayed or refused.",
                        "")
                .footer(
                        "",
                        "Examples:",
                        SET_EXAMPLE,
                        "  zabra limit set bob --identity sasl:bob --watches 10000");
        help.sectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_PARAMETER_LIST,
                        page ->
                                page.parameterList(
                                        page.commandSpec().positionalParameters().stream()
                                                .skip(1)
                                                .toList()));
    }

    @Override
    protected int run() throws IOException, InterruptedException {
        if (action == Action.LIST && name != null && ConnectionOptions.isPlace(name)) {
            connection.takeLocal(name);
            name = null;
        }
        if (perSession) {
            fields.put("per", "session");
        }
        if (reportOnly) {
            fields.put("mode", "report");
        }
        if (name == null && action == Action.SET) {
            throw report.usage("Give the limit a name, as in: " + SET_EXAMPLE.strip());
        }
        if ((name == null) != (action == Action.LIST)
                || (action != Action.SET && !fields.isEmpty())) {
            throw report.usage(
                    "Expected list, remove NAME, or set NAME with the options of a limit");
        }
        LimitRule rule = action == Action.SET ? rule() : null;
        if (action != Action.LIST) {
            connection.announce();
        }
        try {
            return run(rule);
        } catch (IOException e) {
            if (action == Action.REMOVE
                    && !connection.hasLocalArgument()
                    && ConnectionOptions.isPlace(name)) {
                throw new IOException(
                        Failure.text(e)
                                + ". "
                                + name
                                + " was taken as the name of the limit. If it names the server,"
                                + " use: zabra limit remove NAME "
                                + name,
                        e);
            }
            throw e;
        }
    }

    private int run(LimitRule rule) throws IOException, InterruptedException {
        return show(
                servers ->
                        switch (action) {
                            case LIST -> new Limits(servers).list();
                            case SET -> new Limits(servers).set(rule);
                            case REMOVE -> new Limits(servers).remove(name);
                        },
                result -> LoadText.WHOLE.limits(result.report()));
    }

    private LimitRule rule() {
        try {
            return LimitReview.read(name, fields);
        } catch (IllegalArgumentException e) {
            throw report.usage("Invalid limit: " + e.getMessage(), e);
        }
    }
}
