package zabra.cli.training;

import java.util.List;
import java.util.stream.Stream;
import zabra.cli.Main;
import zabra.tools.aot.CommandCache;

/**
 * Runs the commands whose classes go into a cache. Each further class slows every command that uses
 * the cache, so rare commands stay out. {@code SERVER} stands for the temporary server's address.
 */
public final class TrainedCommands {
    private static final List<String> ON_ZNODES =
            List.of(
                    "create --server SERVER /trained first",
                    "set --server SERVER /trained second",
                    "get --server SERVER /trained",
                    "get --server SERVER /trained --json",
                    "ls --server SERVER /",
                    "shell --server SERVER get -s /trained",
                    "shell --server SERVER set /trained third",
                    "shell --server SERVER ls /",
                    "lock --server SERVER /locked -- true",
                    "watch --server SERVER /trained --initial --once",
                    "ask --server SERVER srvr",
                    "delete --server SERVER /trained",
                    "get --server SERVER /trained");

    private static final List<String> OTHERS =
            List.of(
                    "undo /trained training.cfg --yes",
                    "export --server SERVER /trained --output export",
                    "import --server SERVER export --to /imported --yes",
                    "status training.cfg",
                    "status SERVER --json",
                    "check training.cfg",
                    "ensemble --local training.cfg",
                    "top training.cfg --once",
                    "who /trained training.cfg",
                    "session list training.cfg",
                    "log data",
                    "log data --history /trained",
                    "diff /trained --from data --since 0x2",
                    "snapshot data/version-2/snapshot.0");

    private TrainedCommands() {}

    /** The words of each command. */
    public static Stream<String[]> lines(CommandCache cache, String server) {
        return Stream.concat(
                        ON_ZNODES.stream(),
                        cache == CommandCache.COMMANDS ? OTHERS.stream() : Stream.of())
                .map(line -> line.replace("SERVER", server).split(" "));
    }

    /**
     * Needs the directory of the temporary server as the working directory. Ignores the exit codes,
     * because a command that fails has still loaded most of its classes.
     */
    static void run(CommandCache cache, String server) {
        lines(cache, server).forEach(Main::run);
    }
}
