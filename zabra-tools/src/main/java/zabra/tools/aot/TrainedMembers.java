package zabra.tools.aot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.tools.dev.EnsembleLayout;

/**
 * Runs an ensemble inside the training process, beside the standalone server. A cache comes from
 * one process, and must also cover leaders and followers.
 */
public final class TrainedMembers {
    /** The system property that names their configurations. */
    public static final String FILES = "zabra.aot.members";

    private static final String SEPARATOR = ",";

    private TrainedMembers() {}

    /**
     * Starts them; they run until the process ends.
     *
     * @param files what {@link #FILES} says
     */
    public static void start(String files) throws IOException {
        for (String file : List.of(files.split(SEPARATOR))) {
            try {
                ServerConfig config =
                        ConfigReader.ofThisProcess().read(Path.of(file), List.of()).withFile();
                config.dirs().create();
                ZabraServer.start(config);
            } catch (ConfigException e) {
                throw new IOException(file + ": " + e.getMessage(), e);
            }
        }
    }

    /** The JVM flag that starts these members in a process that runs in their directory. */
    static String flag(EnsembleLayout ensemble) {
        return ensemble.servers().stream()
                .map(server -> ensemble.directory().relativize(server.config()).toString())
                .collect(Collectors.joining(SEPARATOR, "-D" + FILES + "=", ""));
    }
}
