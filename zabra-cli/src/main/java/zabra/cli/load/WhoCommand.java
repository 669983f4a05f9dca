package zabra.cli.load;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import zabra.admin.survey.Sessions;
import zabra.cli.history.PathConverter;
import zabra.tools.load.LoadText;

/** {@code zabra who}. */
@Command(name = "who", description = "Shows who owns, locks or watches a znode.")
public final class WhoCommand extends AdminCommand {
    @Parameters(
            index = "0",
            paramLabel = "PATH",
            converter = PathConverter.class,
            description = "The znode.")
    private String path;

    @Override
    protected int run() throws IOException, InterruptedException {

        return show(
                servers -> new Sessions(servers).who(path),
                result -> LoadText.WHOLE.who(result.report()));
    }
}
