package zabra.cli.load;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.client.Connections;
import zabra.cli.terminal.TerminalWriter;
import zabra.tools.load.View;

/** {@code zabra top}. */
@Command(
        name = "top",
        description = "Shows who makes the load on the whole ensemble.",
        footer = {
            "",
            "On a terminal the view is live. --json prints all views once.",
            "",
            "Examples:",
            "  zabra top zoo.cfg",
            "  zabra top --server zk1:2181 --auth-file admin.auth"
        })
public final class TopCommand extends AdminCommand {
    private static final int OVERVIEW_ROWS = 10;

    @Option(names = "--once", description = "Print the view once, also on a terminal.")
    private boolean once;

    @Mixin private TopOptions shown;

    @Override
    protected int run() throws IOException, InterruptedException {
        shown.query().mistake().ifPresent(report::warn);
        boolean json = report.isJson();
        if (once || json || !TerminalWriter.isTerminal(1)) {
            return show(
                    servers -> shown.read(servers, json),
                    result ->
                            shown.lines(
                                    result,
                                    shown.view == View.LOAD ? OVERVIEW_ROWS : Integer.MAX_VALUE));
        }
        return new Connections(connection)
                .administer(servers -> {
                    new TopScreen(servers, shown).run();
                    return 0;
                });
    }
}
