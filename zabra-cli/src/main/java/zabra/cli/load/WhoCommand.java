package zabra.cli.load;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import zabra.cli.client.LocalOption;
import zabra.tools.load.LoadText;
import zabra.tools.load.Sessions;

/** {@code zabra who}. */
@Command(
        name = "who",
        description = "Shows who owns or watches a znode.",
        mixinStandardHelpOptions = true)
public final class WhoCommand implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "PATH",
            converter = AdminOptions.ZnodePath.class,
            description = "The znode.")
    private String path;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = LocalOption.LABEL,
            description = LocalOption.HELP)
    private String local;

    @Mixin private AdminOptions options;

    @Override
    public Integer call() throws IOException, InterruptedException {
        options.ensemble.takeLocal(local);
        return options.run(
                servers -> new Sessions(servers).who(path), result -> new LoadText(result).who());
    }
}
