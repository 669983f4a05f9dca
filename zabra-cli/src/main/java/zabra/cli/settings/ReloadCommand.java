package zabra.cli.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.json.JsonRecords;
import zabra.server.reports.Reload;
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

    @Override
    protected int run() throws IOException, InterruptedException {
        connection.requireOneTarget();
        if (!all && connection.addresses().size() > 1) {
            throw report.usage("Name one server, or add --all");
        }
        return connection.administer(client -> {
            int code = reload(client);
            // The search has used the modes of the changed file, so its warnings would mislead.
            client.forgetMembers();
            return code;
        });
    }

    private int reload(AdminClient client) throws IOException {
        ReloadRun run = new ReloadRun(client, all);
        List<Reload> checked = run.check();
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
            return end(checked, List.of(), failure(checked));
        }
        if (asks && !report.canAsk()) {
            return end(
                    checked,
                    checked,
                    Optional.of(
                            "nothing was changed, because this needs a confirmation. Run zabra"
                                    + " reload in a terminal, or add --yes"));
        }
        if (asks) {
            report.confirm();
        }
        List<Reload> results = run.reload(yes || asks, result -> print(result, false));
        return end(results, checked.subList(results.size(), checked.size()), failure(results));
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

    private static Optional<String> failure(List<Reload> results) {
        return results.stream()
                .filter(each -> !ReloadRun.isDone(each))
                .findFirst()
                .map(each -> "the reload stops at server " + each.server());
    }

    private void print(Reload result, boolean planned) {
        if (!report.isJson()) {
            ReloadText.of(result, planned).forEach(report::say);
        }
    }

    private int end(List<Reload> results, List<Reload> skipped, Optional<String> failure) {
        List<Long> left = skipped.stream().map(Reload::server).toList();
        boolean planned = dryRun || results.equals(skipped);
        report.jsonResult(
                failure.map(text -> Failure.of(new IOException(text)).json())
                        .orElseGet(JsonObject::new)
                        .put("dryRun", dryRun)
                        .put("servers", results.stream().map(JsonRecords::write))
                        .put("skipped", left));
        failure.ifPresent(text ->
                report.note(
                        "zabra: "
                                + text
                                + (left.isEmpty() || planned
                                        ? ""
                                        : ". Not reloaded after it: "
                                                + left.stream()
                                                        .map(sid -> "server " + sid)
                                                        .collect(Collectors.joining(", ")))));
        return failure.isEmpty() ? 0 : 1;
    }
}
