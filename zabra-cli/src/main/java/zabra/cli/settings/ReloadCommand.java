package zabra.cli.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.admin.reports.Reload;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.client.Connections;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.ShutdownHook;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.json.JsonRecords;
import zabra.tools.connect.AdminClient;
import zabra.tools.reload.ReloadRun;
import zabra.tools.reload.ReloadText;

/** {@code zabra reload}. */
@Command(
        name = "reload",
        description = {
            "Applies changed settings and users without a restart.",
            "",
            "The server reads its zoo.cfg and its JAAS file again. A wrong file changes nothing,"
                    + " and the exit code is 1. Otherwise each changed key is applied, waits for a"
                    + " restart, or is overridden. See docs/reload.md."
        },
        footer = {
            "",
            "Examples:",
            "  zabra reload zoo.cfg --dry-run",
            "  zabra reload zoo.cfg --all"
        })
public final class ReloadCommand extends Subcommand {
    private static final String INTERRUPTED = "the reload was interrupted";

    @Mixin private final ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--all",
            description =
                    "Reload all members, one at a time, and stop at the first failure. Each member"
                            + " reads its own files.")
    private boolean all;

    @Option(names = "--dry-run", description = "Show what would change, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--yes",
            description = "Do not ask before a protection is lowered, or clients are shut out.")
    private boolean yes;

    /** After Ctrl-C, two threads come to the end. */
    private boolean ended;

    @Override
    protected int run() throws IOException, InterruptedException {
        connection.requireOneTarget();
        if (!all && connection.addresses().size() > 1) {
            throw report.usage("Name one server, or add --all");
        }
        connection.announce();
        ReloadRun run = new ReloadRun(all);
        // The search for the members waits for a slow server, so Ctrl-C is likely then.
        try (var _ = new ShutdownHook(() -> interrupt(run))) {
            return new Connections(connection)
                    .administer(client -> {
                        int code = reload(client, run);
                        // The search has used the modes of the changed file, so its warnings would
                        // mislead.
                        client.forgetMembers();
                        return code;
                    });
        }
    }

    private void interrupt(ReloadRun run) {
        run.stop();
        end(run, run.results(), Optional.of(INTERRUPTED));
    }

    private int reload(AdminClient client, ReloadRun run) throws IOException {
        List<Reload> checked = run.check(client);
        for (Reload plan : checked) {
            if (client.isLocal(plan.server())) {
                requireSameFile(plan);
            }
        }
        boolean asks =
                !yes
                        && checked.getFirst().succeeded()
                        && checked.stream().anyMatch(plan -> !plan.risks().isEmpty());
        if (dryRun || asks) {
            checked.forEach(plan -> print(plan, true));
        }
        if (dryRun) {
            return end(run, checked, failure(checked));
        }
        if (asks && !report.canAsk()) {
            return end(
                    run,
                    checked,
                    Optional.of(
                            "nothing was changed, because this needs a confirmation. Run zabra"
                                    + " reload in a terminal, or add --yes"));
        }
        if (asks) {
            report.confirm();
        }
        List<Reload> results = run.reload(client, yes || asks, result -> print(result, false));
        return end(
                run,
                results,
                failure(results)
                        .or(() ->
                                Optional.of(INTERRUPTED)
                                        .filter(_ -> results.size() < checked.size())));
    }

    /** The user may have edited a copy, which leads to the same server. */
    private void requireSameFile(Reload plan) throws IOException {
        Path given = connection.location().place();
        Path used = Path.of(plan.file());
        if (Files.isRegularFile(given)
                && Files.isRegularFile(used)
                && !Files.isSameFile(given, used)) {
            throw new IOException(
                    "the server runs with "
                            + used
                            + ", not with "
                            + given
                            + ". Edit and reload that file");
        }
    }

    private Optional<String> failure(List<Reload> results) {
        return results.stream()
                .filter(each -> !ReloadRun.isDone(each))
                .findFirst()
                .map(each ->
                        "the reload stops at server "
                                + each.server()
                                + (all && !ReloadRun.hasAnswered(each)
                                        ? ", which does not answer. Start that server, or run zabra"
                                                + " reload without --all on each other machine"
                                        : ""));
    }

    private void print(Reload result, boolean planned) {
        if (!report.isJson()) {
            ReloadText.of(result, planned).forEach(report::say);
        }
    }

    /**
     * @param shown the plans or the results
     */
    private synchronized int end(ReloadRun run, List<Reload> shown, Optional<String> failure) {
        if (ended) {
            return 1;
        }
        ended = true;
        List<Long> tried = run.results().stream().map(Reload::server).toList();
        Stream<Long> skipped =
                (all ? run.members().stream() : shown.stream().map(Reload::server))
                        .filter(sid -> !dryRun && !tried.contains(sid));
        report.jsonResult(
                failure.map(text -> Failure.of(new IOException(text)).json())
                        .orElseGet(JsonObject::new)
                        .put("dryRun", dryRun)
                        .put("servers", shown.stream().map(JsonRecords::write))
                        .put("skipped", skipped.toList()));
        failure.ifPresent(text -> report.note("zabra: " + text));
        if (all && !dryRun && !report.isJson()) {
            report.say(ReloadText.summary(run.members(), run.results()));
        }
        return failure.isEmpty() ? 0 : 1;
    }
}
