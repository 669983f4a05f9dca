package zabra.cli.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.admin.verdict.Assessment;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.client.Connections;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.json.JsonRecords;
import zabra.tools.connect.AdminClient;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.FoundMembers;
import zabra.tools.connect.LocalTarget;
import zabra.tools.connect.Purpose;
import zabra.tools.status.Bundle;
import zabra.tools.status.LargestWatchers;
import zabra.tools.status.StatusText;

/** Says whether an ensemble is safe. */
@Command(
        name = "status",
        description = {
            "Says whether the ensemble is safe, and what to do.",
            "",
            "It asks all members, also without a quorum, and runs the production checklist. The"
                    + " worst finding comes first. What it cannot see is unknown."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:everything is fine, or accepted",
            "1:a warning",
            "2:critical: requests fail now; or wrong arguments",
            "3:no warning, but something is unknown; or the bundle was not written"
        },
        footer = {
            "",
            "Examples:",
            "  zabra status zoo.cfg",
            "  zabra status --server zk1:2181,zk2:2181,zk3:2181 --json",
            "  zabra status zoo.cfg --accept=tls-off,tree-open",
            "  zabra status zoo.cfg --bundle report.zip"
        })
public final class StatusCommand extends Subcommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "zoo.cfg|HOST:PORT,…",
            description =
                    "A member's configuration, or the client ports of some members. --server also"
                            + " takes these.")
    private String subject;

    @Option(
            names = "--accept",
            paramLabel = "ID",
            split = ",",
            description =
                    "Do not count these warnings and unknown findings. The key status.accept does"
                            + " the same for everybody.")
    private Set<String> accepted = new TreeSet<>();

    @Option(
            names = "--bundle",
            paramLabel = "FILE",
            description =
                    "Also write a new zip file for a bug report. It names paths and addresses, but"
                            + " has no secrets and no data of znodes.")
    private Path bundle;

    @Mixin
    private final ConnectionOptions connection =
            ConnectionOptions.without(ConnectionOptions.LOCAL_ARGUMENT);

    @Override
    protected int run() throws InterruptedException {
        try (AdminClient servers = new AdminClient(endpoints(), Purpose.STATUS)) {
            FoundMembers found = servers.search();
            Assessment assessment = Assessment.of(found.members(), found.servers(), accepted);
            List<Bundle.Gap> gaps =
                    bundle == null ? List.of() : Bundle.write(bundle, servers, found, assessment);
            report.result(() -> json(assessment, gaps), () -> StatusText.of(assessment));
            LargestWatchers.describe(servers, assessment).forEach(report::note);
            warnOfUnknownIds(assessment);
            if (bundle != null) {
                gaps.forEach(gap -> report.warn("the bundle lacks " + gap.text()));
                report.note("Wrote " + bundle + ". " + Bundle.NOTICE);
            }
            Severity worst = Severity.of(assessment.severity());
            return (worst == Severity.OK && !gaps.isEmpty() ? Severity.UNKNOWN : worst).exitCode();
        } catch (IOException e) {
            return fail("zabra: ", Failure.of(e), Severity.UNKNOWN.exitCode());
        }
    }

    private JsonObject json(Assessment assessment, List<Bundle.Gap> gaps) {
        JsonObject json = JsonRecords.write(assessment);
        return bundle == null
                ? json
                : json.put(
                        "bundle",
                        new JsonObject()
                                .put("file", bundle.toString())
                                .put("missing", gaps.stream().map(JsonRecords::write)));
    }

    /** A newer server may report an id that this command does not know. */
    private void warnOfUnknownIds(Assessment assessment) {
        for (String id : accepted) {
            if (FindingKind.of(id)
                            .filter(kind -> kind.scope() == FindingKind.Scope.STATUS)
                            .isEmpty()
                    && assessment.findings().stream().noneMatch(line -> line.id().equals(id))) {
                report.warn(
                        "--accept="
                                + id
                                + " has no effect, because no finding has this id. Copy the id from"
                                + " the brackets behind the finding");
            }
        }
    }

    private Endpoints endpoints() throws IOException, InterruptedException {
        if (subject != null && ConnectionOptions.isPlace(subject)) {
            connection.takeLocal(subject);
        } else if (subject != null) {
            if (!CheckCommand.ADDRESSES.matcher(subject).matches()) {
                throw report.usage("'" + subject + "' is no file and no HOST:PORT");
            }
            connection.takeServers(subject);
        }
        try {
            return new Connections(connection).endpointsOfAnyMember();
        } catch (IOException e) {
            // A server that runs can tell what is wrong with its files.
            if (connection.isLocal()
                    && !connection.hasServers()
                    && LocalTarget.ifRunning(connection.location()).isPresent()) {
                report.warn(Failure.text(e));
                return new Connections(connection).endpoints();
            }
            throw e;
        }
    }
}
