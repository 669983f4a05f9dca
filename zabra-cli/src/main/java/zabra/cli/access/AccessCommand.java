package zabra.cli.access;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.client.Connections;
import zabra.cli.terminal.Durations;
import zabra.cli.terminal.Subcommand;
import zabra.peer.access.RuleText;
import zabra.peer.access.TypedIdentity;
import zabra.peer.access.TypedPath;
import zabra.protocol.Id;
import zabra.tools.access.AccessAdmin;
import zabra.tools.access.AccessLine;
import zabra.tools.access.RuleFile;

/** {@code zabra access}. */
@Command(
        name = "access",
        description = "Records who uses what, and locks subtrees with rules.",
        footer = {
            "",
            "Actions:",
            "  show           the rules' state, who uses what, and the refusals",
            "  watch          record who uses what, on all servers",
            "  suggest        print rules with a block for each application",
            "  rehearse FILE  refuse nothing, but list what these rules would refuse",
            "  apply FILE     enforce these rules on trial",
            "  confirm        keep the rules on trial",
            "  revert         end the trial now",
            "  off            remove the rules in force",
            "  rules          print the rules in force",
            "  explain PATH   say which rule allows or refuses a client",
            "  unused         list the subtrees that nobody has used",
            "",
            "Examples:",
            "  zabra access watch zoo.cfg",
            "  zabra access suggest zoo.cfg > access.rules",
            "  zabra access apply access.rules zoo.cfg",
            "  zabra access explain /solr --client ip:10.0.0.7 zoo.cfg"
        })
public final class AccessCommand extends Subcommand {
    private static final Duration TRIAL_MIN = Duration.ofSeconds(5);
    private static final Duration TRIAL_MAX = Duration.ofDays(7);

    private enum Action {
        SHOW,
        WATCH,
        SUGGEST,
        REHEARSE,
        APPLY,
        CONFIRM,
        REVERT,
        OFF,
        RULES,
        EXPLAIN,
        UNUSED
    }

    /** The actions that change nothing. */
    private static final Set<Action> VIEWS =
            Set.of(Action.SHOW, Action.SUGGEST, Action.RULES, Action.EXPLAIN, Action.UNUSED);

    /** The one action that takes each option. */
    private static final Map<String, Action> OWNERS =
            Map.of(
                    "--forget", Action.WATCH,
                    "--stop", Action.REHEARSE,
                    "--revert-after", Action.APPLY,
                    "--without", Action.APPLY,
                    "--client", Action.EXPLAIN,
                    "--rules", Action.EXPLAIN,
                    "--for", Action.UNUSED);

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ACTION",
            preprocessor = ConnectionOptions.InsteadOfAction.class,
            description = "One of the actions below (show).")
    private Action action = Action.SHOW;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE|PATH",
            description = "The file of rules, or the znode to explain.")
    private @Nullable String argument;

    @Option(names = "--forget", description = "With watch: stop, and delete the record.")
    private boolean forget;

    @Option(names = "--stop", description = "With rehearse: end the rehearsal.")
    private boolean stop;

    @Option(
            names = "--revert-after",
            paramLabel = "DURATION",
            converter = Durations.Seconds.class,
            description = "With apply: how long the trial lasts (10m).")
    private Duration revertAfter = Duration.ofMinutes(10);

    @Option(
            names = "--without",
            paramLabel = "ID",
            description =
                    "With apply: this server is down, and will apply the rules when it returns.")
    private List<Long> without = new ArrayList<>();

    @Option(
            names = "--client",
            paramLabel = "SCHEME:NAME",
            description =
                    "With explain: one identity of the client. Repeat it for its address and"
                            + " logins.")
    private List<String> clients = new ArrayList<>();

    @Option(
            names = "--rules",
            paramLabel = "FILE",
            description = "With explain: use these rules, and ask no server.")
    private @Nullable Path rulesFile;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            converter = Durations.Seconds.class,
            description = "With unused: also list subtrees whose last use is older than this.")
    private @Nullable Duration unusedFor;

    @Mixin private final ConnectionOptions connection = new ConnectionOptions();

    @Spec private @Nullable CommandSpec spec;

    @Override
    protected boolean printsData() {
        return !report.isJson() && (action == Action.SUGGEST || action == Action.RULES);
    }

    private String readRules(Path file) throws IOException {
        String rules = RuleFile.read(file);
        RuleFile.warnings(rules).forEach(warning -> report.warn(file + ": " + warning));
        return rules;
    }

    @Override
    protected int run() throws IOException, InterruptedException {
        checkOptions();
        String operand = operand();
        AccessLine line = new AccessLine(connection.arguments());
        AccessViews views = new AccessViews(report, line);
        List<Id> identities = clients.stream().map(this::identity).toList();
        if (rulesFile != null) {
            return views.explain(readRules(rulesFile), operand, identities);
        }
        String rules =
                operand.isEmpty() || action == Action.EXPLAIN ? "" : readRules(Path.of(operand));
        AccessChanges changes = new AccessChanges(report, line);
        connection.requireOneTarget();
        if (!VIEWS.contains(action)) {
            connection.announce();
        }
        return new Connections(connection)
                .administer(servers -> {
                    AccessAdmin admin = new AccessAdmin(servers, line);
                    int code =
                            switch (action) {
                                case SHOW -> views.show(admin.survey());
                                case SUGGEST -> views.suggest(admin.survey());
                                case RULES -> views.rules(admin.survey());
                                case EXPLAIN ->
                                        views.explain(
                                                AccessViews.enforced(admin.survey()),
                                                operand,
                                                identities);
                                case UNUSED ->
                                        views.unused(
                                                admin.survey(), Optional.ofNullable(unusedFor));
                                case WATCH ->
                                        changes.watched(
                                                forget
                                                        ? admin.forget()
                                                        : admin.watch(System.currentTimeMillis()));
                                case REHEARSE ->
                                        changes.rehearsed(
                                                operand,
                                                admin.rehearse(
                                                        stop
                                                                ? Optional.empty()
                                                                : Optional.of(rules)));
                                case APPLY ->
                                        changes.applied(
                                                views.review(rules, operand, admin.survey()),
                                                admin.apply(
                                                        rules, revertAfter, Set.copyOf(without)));
                                case CONFIRM -> changes.confirmed(admin.confirm());
                                case REVERT -> changes.removed(admin.revert());
                                case OFF -> changes.removed(admin.off());
                            };
                    // Without a quorum, the rules that a server shows may have been replaced.
                    return servers.hasQuorum() ? code : 1;
                });
    }

    private void checkOptions() {
        OWNERS.forEach((option, owner) -> {
            if (spec != null
                    && owner != action
                    && spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw report.usage(option + " belongs to zabra access " + word(owner));
            }
        });
        if (revertAfter.compareTo(TRIAL_MIN) < 0 || revertAfter.compareTo(TRIAL_MAX) > 0) {
            throw report.usage("--revert-after must be between 5s and 7d");
        }
        if (unusedFor != null && !unusedFor.isPositive()) {
            throw report.usage("--for must be longer than 0");
        }
        if (action == Action.EXPLAIN && clients.isEmpty()) {
            throw report.usage(
                    "Name the client, as in: zabra access explain /app --client ip:10.0.0.7");
        }
    }

    private static String word(Action action) {
        return action.name().toLowerCase(Locale.ROOT);
    }

    /** The file or the path; empty if the action takes none, so that the word names the server. */
    private String operand() {
        String word = argument;
        if (action == Action.EXPLAIN) {
            try {
                return TypedPath.parse(word == null ? "" : word);
            } catch (IllegalArgumentException e) {
                throw report.usage(
                        "Expected the path of a znode, as in: zabra access explain /app", e);
            }
        }
        if (action == Action.APPLY || (action == Action.REHEARSE && !stop)) {
            if (word == null || word.isEmpty() || word.endsWith(".cfg")) {
                throw report.usage(
                        "Expected the file of rules first, as in: zabra access "
                                + word(action)
                                + " access.rules zoo.cfg");
            }
            return word;
        }
        if (word != null && connection.hasLocalArgument()) {
            throw report.usage(
                    "zabra access " + word(action) + " takes no file but the server's zoo.cfg");
        }
        if (word != null) {
            connection.takeLocal(word);
        }
        return "";
    }

    private Id identity(String text) {
        try {
            return TypedIdentity.stored(RuleText.client(TypedIdentity.parse(text).toString())).id();
        } catch (IllegalArgumentException e) {
            throw report.usage("Invalid --client: " + e.getMessage(), e);
        }
    }
}
