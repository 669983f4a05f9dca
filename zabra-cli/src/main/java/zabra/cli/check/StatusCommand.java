package zabra.cli.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonRecords;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.reports.Assessment;
import zabra.server.reports.Finding.Severity;
import zabra.tools.check.FindingIds;
import zabra.tools.check.StatusSurvey;
import zabra.tools.check.StatusText;
import zabra.tools.connect.ClientSettings;
import zabra.tools.connect.ServerAddress;
import zabra.tools.data.DataLocation;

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
            "3:no warning, but something is unknown"
        },
        footer = {
            "",
            "Examples:",
            "  zabra status zoo.cfg",
            "  zabra status --server zk1:2181,zk2:2181,zk3:2181 --json",
            "  zabra status zoo.cfg --accept=tls-off,tree-open"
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

    /** The server of a zoo.cfg may be stopped or frozen, so the command must work without it. */
    @Mixin
    private final ConnectionOptions connection =
            ConnectionOptions.without("--local", ConnectionOptions.LOCAL_ARGUMENT);

    @Override
    protected int run() {
        Assessment assessment;
        try {
            assessment = ask();
        } catch (IOException e) {
            return fail("zabra: ", Failure.of(e), exitCode(Severity.UNKNOWN));
        }
        report.result(() -> JsonRecords.write(assessment), () -> StatusText.of(assessment));
        warnOfUnknownIds(assessment);
        return exitCode(Severity.of(assessment.severity()));
    }

    /** A newer server may report an id that this command does not know. */
    private void warnOfUnknownIds(Assessment assessment) {
        for (String id : accepted) {
            if (!FindingIds.isKnown(id)
                    && assessment.findings().stream().noneMatch(line -> line.id().equals(id))) {
                report.warn(
                        "--accept="
                                + id
                                + " has no effect, because no finding has this id. Copy the id from"
                                + " the brackets behind the finding");
            }
        }
    }

    private Assessment ask() throws IOException {
        ClientSettings settings = connection.settings();
        if (subject != null && ConnectionOptions.isPlace(subject)) {
            return askMembersOf(new DataLocation(Path.of(subject), null), settings);
        }
        if (subject != null) {
            if (!CheckCommand.ADDRESSES.matcher(subject).matches()) {
                throw report.usage("'" + subject + "' is no file and no HOST:PORT");
            }
            connection.takeServers(subject);
        }
        return new StatusSurvey(
                        settings.connector().with(connection.credentials()), Optional.empty())
                .run(given(), Optional.empty(), accepted);
    }

    private List<ServerAddress> given() throws IOException {
        return connection.addresses().stream().distinct().map(ServerAddress::of).toList();
    }

    private Assessment askMembersOf(DataLocation location, ClientSettings settings)
            throws IOException {
        if (!location.isConfigured()) {
            throw report.usage("'" + subject + "' is a directory. Give a zoo.cfg, or --server");
        }
        ServerConfig config = location.config();
        List<ServerAddress> targets = connection.hasServers() ? given() : ServerAddress.of(config);
        if (targets.isEmpty()) {
            throw new IOException(subject + " names no client port. Add --server");
        }
        // --server may name another ensemble.
        Optional<DataLocation> local = Optional.of(location).filter(_ -> !connection.hasServers());
        return new StatusSurvey(settings.connector(config).with(connection.credentials()), local)
                .run(targets, config.ensemble().map(EnsembleConfig::membership), accepted);
    }

    /** The codes of Nagios plugins, which most monitors know. */
    private static int exitCode(Severity severity) {
        return switch (severity) {
            case OK -> 0;
            case WARNING -> 1;
            case BLOCKER -> 2;
            case UNKNOWN -> 3;
        };
    }
}
