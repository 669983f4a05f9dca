package zabra.cli.load;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.client.LocalOption;
import zabra.cli.terminal.TerminalWriter;
import zabra.tools.load.Servers;
import zabra.tools.load.View;

/** {@code zabra top}. */
@Command(
        name = "top",
        description = "Shows who makes the load on the whole ensemble.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "On a terminal the view is live. --json prints all views once.",
            "",
            "Examples:",
            "  zabra top zoo.cfg",
            "  zabra top --server zk1:2181 --auth-file admin.auth"
        })
public final class TopCommand implements Callable<Integer> {
    private static final int OVERVIEW_ROWS = 10;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = LocalOption.LABEL,
            description = LocalOption.HELP)
    private String local;

    @Option(names = "--once", description = "Print the view once, also on a terminal.")
    private boolean once;

    @Mixin private TopOptions shown;
    @Mixin private AdminOptions options;

    @Override
    public Integer call() throws IOException, InterruptedException {
        options.ensemble.takeLocal(local);
        boolean json = options.report.isJson();
        if (once || json || !TerminalWriter.isTerminal(1)) {
            return options.run(
                    servers -> shown.read(servers, json),
                    result ->
                            shown.lines(
                                    result,
                                    shown.view == View.LOAD ? OVERVIEW_ROWS : Integer.MAX_VALUE));
        }
        try (Servers servers = options.ensemble.allServers()) {
            new TopScreen(servers, shown).run();
            return 0;
        }
    }
}
