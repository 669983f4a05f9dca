package zabra.cli.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.server.config.DataDirs;
import zabra.server.config.EnsembleConfig;
import zabra.storage.DirectoryLock;
import zabra.tools.data.DataLocation;
import zabra.tools.dev.ProcessEnd;

/** Tells the server of a data directory to stop. */
@Command(
        name = "stop",
        description = "Asks a Zabra server on this machine to stop, like SIGTERM.",
        footer = {
            "",
            "Examples:",
            "  zabra stop zoo.cfg",
            "  zabra stop --wait /var/lib/zookeeper"
        })
public final class StopCommand extends Subcommand {
    /** The time for a stop after {@code member.stopWaitSeconds}, as in {@code zkServer.sh}. */
    private static final Duration STOP_TIME = Duration.ofMinutes(2);

    /** Assumed if the configuration is unknown. It is the chart's default. */
    private static final int ASSUMED_STOP_WAIT_SECONDS = 600;

    @Parameters(
            paramLabel = "zoo.cfg|DATADIR",
            description = "The server's configuration, or only its dataDir.")
    private Path place;

    @Option(names = "--wait", description = "Wait until it has stopped.")
    private boolean wait;

    @Override
    protected int run() throws IOException {
        long pid = process();
        Optional<ProcessHandle> server = ProcessHandle.of(pid);
        boolean told = server.map(ProcessHandle::destroy).orElse(false);
        if (!told) {
            throw new IOException(
                    "process "
                            + pid
                            + " cannot be signalled: it may belong to another user or machine");
        }
        report.say("Asked process " + pid + " to stop");
        if (wait) {
            Duration limit = STOP_TIME.plusSeconds(stopWaitSeconds());
            if (!ProcessEnd.await(server.get(), limit)) {
                throw new IOException(
                        "process "
                                + pid
                                + " still runs after "
                                + limit.toSeconds()
                                + " seconds. Run this command again, or: kill -9 "
                                + pid);
            }
        }
        report.jsonResult(new JsonObject().put("pid", pid).put("waited", wait));
        return 0;
    }

    private int stopWaitSeconds() {
        try {
            return new DataLocation(place, null)
                    .config()
                    .ensemble()
                    .map(EnsembleConfig::stopWaitSeconds)
                    .orElse(0);
        } catch (IOException noUsableConfiguration) {
            return ASSUMED_STOP_WAIT_SECONDS;
        }
    }

    /** Fails unless exactly one process can be meant. */
    private long process() throws IOException {
        DataLocation location = new DataLocation(place, null);
        Set<Path> candidates =
                location.isConfigured() ? location.possibleDataDirs() : Set.of(place);
        Set<Long> holders = new LinkedHashSet<>();
        for (Path data : candidates) {
            Path version = new DataDirs(data, data, false).snapshotFiles();
            if (Files.isDirectory(version)) {
                DirectoryLock.holder(version).ifPresent(holders::add);
            }
        }
        List<String> names = candidates.stream().map(Path::toString).toList();
        if (holders.isEmpty()) {
            throw new IOException(
                    "no Zabra server is using "
                            + String.join(" or ", names)
                            + ". If ZooKeeper runs there, stop it with its own script or service");
        }
        if (holders.size() > 1) {
            throw new IOException(
                    "two servers are using "
                            + String.join(" and ", names)
                            + ". Give the directory of the one to stop");
        }
        return holders.iterator().next();
    }
}
