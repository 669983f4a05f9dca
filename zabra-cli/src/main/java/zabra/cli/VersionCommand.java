package zabra.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.server.telemetry.status.ServerVersion;

/** Which build this is. */
@Command(name = "version", description = "Prints the version and the build.")
final class VersionCommand extends Subcommand {

    @Override
    protected int run() {
        ServerVersion version = ServerVersion.CURRENT;
        report.result(
                () ->
                        new JsonObject()
                                .put("version", version.version())
                                .put("revision", version.commit())
                                .put("built", version.built())
                                .put("compatible", version.compatible())
                                .put("java", Runtime.version()),
                () -> String.join("\n", new Text().getVersion()));
        return ExitCode.OK;
    }

    /** The same for {@code --version}. */
    static final class Text implements IVersionProvider {
        @Override
        public String[] getVersion() {
            ServerVersion version = ServerVersion.CURRENT;
            return new String[] {
                "zabra " + version.version(),
                version.describeRevision(),
                "compatible with Apache ZooKeeper " + version.compatible(),
                "on Java " + Runtime.version() + " (" + System.getProperty("java.vendor") + ")"
            };
        }
    }
}
