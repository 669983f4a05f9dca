package zabra.cli.load;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import zabra.tools.load.LoadText;
import zabra.tools.load.Sessions;

/** {@code zabra who}. */
@Command(
        name = "who",
        description = "Shows who owns or watches a znode.",
        mixinStandardHelpOptions = true)
public final class WhoCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "PATH",
            converter = AdminOptions.ZnodePath.class,
            description = "The znode.")
    private String path;

    @Mixin private AdminOptions options;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return options.run(
                servers -> new Sessions(servers).who(path), result -> new LoadText(result).who());
    }
}
