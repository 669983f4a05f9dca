package zabra.cli.data;

import java.nio.file.Path;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.tools.data.DataLocation;

/** The arguments that name a server's data directories. */
final class DataOptions {
    @Parameters(
            paramLabel = "zoo.cfg|DATADIR",
            description = "The server's configuration, or only its dataDir.")
    private Path place;

    @Option(
            names = "--log",
            paramLabel = "DATALOGDIR",
            description = "The server's dataLogDir. Not needed with a zoo.cfg.")
    private Path log;

    DataLocation location() {
        return new DataLocation(place, log);
    }
}
