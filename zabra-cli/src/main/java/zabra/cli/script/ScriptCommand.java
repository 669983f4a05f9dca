package zabra.cli.script;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.history.PathConverter;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Subcommand;
import zabra.tools.script.UserCommand;

/** A command that takes a znode, and the user's command after {@code --}. */
abstract class ScriptCommand extends Subcommand {
    @Parameters(
            index = "0",
            paramLabel = "PATH",
            converter = PathConverter.class,
            description = "The znode.")
    String path = "";

    @Mixin
    final ConnectionOptions connection =
            ConnectionOptions.without(ConnectionOptions.LOCAL_ARGUMENT);

    /** Refuses words before {@code --}, because the parser may have taken some of their options. */
    final Optional<UserCommand> userCommand(List<String> words) {
        if (words.isEmpty()) {
            return Optional.empty();
        }
        List<String> all = report.arguments();
        int separator = all.indexOf("--");
        if (separator < 0 || !all.subList(separator + 1, all.size()).equals(words)) {
            throw report.usage(
                    "Write -- between the path and the command, and the options before --."
                            + " A zoo.cfg needs --local");
        }
        return Optional.of(new UserCommand(words));
    }

    final int fail(UserCommand.StartException failure) {
        return fail("zabra: ", Failure.of(failure), failure.exitCode());
    }
}
