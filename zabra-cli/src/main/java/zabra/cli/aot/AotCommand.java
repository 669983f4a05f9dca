package zabra.cli.aot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import zabra.cli.launcher.ServerJars;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.tools.aot.AotCache;
import zabra.tools.aot.CacheFile;

/** {@code zabra aot}: writes the caches that make servers and commands start faster. */
@Command(
        name = "aot",
        description = {
            "Makes servers and commands on this machine start faster.",
            "",
            "Runs servers for about 20 seconds, with a temporary data directory, and writes three"
                + " AOT caches of the JVM beside the jars, about 100 MB in all. Servers and"
                + " commands use them from then on. The caches fit this Java, and a server with the"
                + " present ZK_SERVER_HEAP, JVMFLAGS and SERVER_JVMFLAGS. The agents in these flags"
                + " do not run. A server without a fitting cache runs this command by itself."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:the cache was written", "1:something failed; nothing was changed"},
        footer = {"", "Example:", "  zabra aot"})
public final class AotCommand extends Subcommand {

    @Override
    protected int run() throws IOException, InterruptedException {

        String launcher = System.getProperty("zabra.launcher");
        String own = System.getProperty("zabra.aot");
        if (launcher == null || own == null) {
            throw new IOException("run this command by bin/zabra");
        }
        // A server names the cache that its own flags need.
        String name = System.getenv().getOrDefault("ZABRA_AOT_FILE", own);
        Path target = Path.of(name).toAbsolutePath();
        // The jars or Java may have been replaced since that server started.
        if (!new CacheFile(target).hasJarsOf(new CacheFile(Path.of(own)))) {
            throw new IOException("the jars or Java have changed, so " + target + " would not fit");
        }
        // A check trusts the jars from which a cache was made.
        Optional<String> damaged = ServerJars.findDamaged();
        if (damaged.isPresent()) {
            throw new IOException(damaged.get());
        }
        AotCache.build(
                Path.of(launcher),
                new CacheFile(target),
                System.getProperty("zabra.aot.flag", ""),
                report.text());
        report.jsonResult(new JsonObject().put("cache", target).put("bytes", Files.size(target)));
        return 0;
    }
}
