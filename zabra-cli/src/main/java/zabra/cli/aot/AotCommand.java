package zabra.cli.aot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.tools.aot.AotCache;

/** {@code zabra aot}: writes the cache that makes servers start faster. */
@Command(
        name = "aot",
        description = {
            "Makes servers on this machine start faster.",
            "",
            "Runs servers for about 20 seconds, with a temporary data directory, and writes a JVM"
                + " AOT cache of about 40 MB beside the jars. `zabra server` and `zabra dev` use it"
                + " from then on. A server that may write there runs this command by itself if the"
                + " cache is missing. Run it again after an update of the JDK: the JVM ignores a"
                + " cache that does not match. It also ignores the cache with heaps of more than 32"
                + " GB, ZGC, or an agent other than the JMX exporter."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:the cache was written", "1:something failed; nothing was changed"},
        footer = {"", "Example:", "  zabra aot"})
public final class AotCommand extends Subcommand {

    @Override
    protected int run() throws IOException, InterruptedException {

        String launcher = System.getProperty("zabra.launcher");
        String name = System.getProperty("zabra.aot");
        if (launcher == null || name == null) {
            throw new IOException("run this command by bin/zabra");
        }
        Path target = Path.of(name).toAbsolutePath();
        AotCache.build(
                Path.of(launcher), target, System.getProperty("zabra.aot.flag", ""), report.text());
        report.jsonResult(new JsonObject().put("cache", target).put("bytes", Files.size(target)));
        return 0;
    }
}
