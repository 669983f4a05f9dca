package zabra.tools.aot;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.server.run.ServerExit;
import zabra.tools.dev.EnsembleLayout;

/**
 * Runs an ensemble inside the training process, beside the standalone server. A cache comes from
 * one process, and must also cover leaders, followers and a failover.
 */
public final class TrainedMembers {
    /**
     * The system property that names their directories. A script may search the processes for
     * zoo.cfg.
     */
    private static final String DIRECTORIES = "zabra.aot.members";

    /** The system property with the process id of the training that has started this one. */
    static final String TRAINER = "zabra.aot.trainer";

    private static final String SEPARATOR = ",";

    /**
     * Nobody stops these members, so they would leave their sockets in /tmp. Their syncs would
     * delay a real server's log.
     */
    private static final List<String> OVERRIDES = List.of("local.access=false", "forceSync=no");

    private TrainedMembers() {}

    /** Does nothing in a real server. A temporary server ends if its training is killed. */
    public static void startIfAsked() throws IOException {
        Long trainer = Long.getLong(TRAINER);
        if (trainer != null) {
            // The training may have been killed already, while this process started.
            Runnable end = () -> Runtime.getRuntime().halt(1);
            ProcessHandle.of(trainer).ifPresentOrElse(alive -> alive.onExit().thenRun(end), end);
        }
        String directories = System.getProperty(DIRECTORIES);
        if (directories != null) {
            start(directories);
        }
    }

    /**
     * They run until the process ends. A byte on standard input kills the member with that index.
     */
    private static void start(String directories) throws IOException {
        List<ZabraServer> members = new ArrayList<>();
        for (String directory : List.of(directories.split(SEPARATOR))) {
            try {
                ServerConfig config =
                        ConfigReader.ofThisProcess()
                                .read(Path.of(directory, "zoo.cfg"), OVERRIDES)
                                .config();
                config.dirs().create();
                members.add(ZabraServer.start(config));
            } catch (ConfigException e) {
                throw new IOException(directory + ": " + e.getMessage(), e);
            }
        }
        Thread.ofPlatform().name("standard input").daemon().start(() -> killOnRequest(members));
    }

    private static void killOnRequest(List<ZabraServer> members) {
        try {
            int index = System.in.read();
            if (index >= 0) {
                // A failed server does not hand over, and does not wait for its clients.
                members.get(index).exitCode().complete(ServerExit.FAILED.number());
                members.get(index).close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The JVM flag that starts these members in a process that runs in their directory. */
    static String flag(EnsembleLayout ensemble) {
        return ensemble.servers().stream()
                .map(server -> ensemble.directory().relativize(server.directory()).toString())
                .collect(Collectors.joining(SEPARATOR, "-D" + DIRECTORIES + "=", ""));
    }
}
