package zabra.cli.shell;

import java.util.List;
import zabra.server.telemetry.status.ServerVersion;

/** Commands about the shell itself and its session. */
final class SessionCommands {
    private final Shell shell;

    SessionCommands(Shell shell) {
        this.shell = shell;
    }

    List<Command> all() {
        return List.of(
                Command.local("close", "", SessionCommands::close, "Closes the session."),
                Command.local(
                        "connect",
                        "host:port",
                        SessionCommands::connect,
                        "Opens a new session, also with other servers."),
                Command.local("exit", "", this::quit, "The same as quit."),
                Command.local("help", "[command]", this::help, "Explains a command, or lists all."),
                Command.local("history", "", _ -> shell.printHistory(), "Lists the last commands."),
                Command.local("quit", "", this::quit, "Closes the session and exits."),
                Command.local("redo", "cmdno", this::redo, "Runs a command of the history again."),
                Command.local(
                        "version",
                        "",
                        SessionCommands::version,
                        "Prints the version and the build."));
    }

    private static void close(Request request) {
        if (request.connection().isClosed()) {
            request.output().line("Not connected");
        }
        request.connection().close();
        request.output().fact("closed", true);
    }

    private static void connect(Request request) throws ShellException {
        String servers =
                request.arguments().count() == 0
                        ? request.connection().servers()
                        : request.arguments().word(0);
        request.connection().open(servers);
        request.output().fact("servers", servers);
    }

    private void quit(Request request) {
        shell.quit();
        request.output().fact("closed", true);
    }

    private void redo(Request request) throws ShellException, InterruptedException {
        if (request.arguments().count() == 0) {
            return;
        }
        try {
            shell.redo(Integer.parseInt(request.arguments().word(0)));
        } catch (NumberFormatException e) {
            throw request.command().usageException();
        }
    }

    private void help(Request request) throws ShellException {
        if (request.arguments().count() == 0) {
            shell.commands().values().forEach(each -> request.output().line(each.synopsis()));
            request.output().fact("commands", List.copyOf(shell.commands().keySet()));
            return;
        }
        String name = request.arguments().word(0);
        Command command = shell.commands().get(name);
        if (command == null) {
            throw new ShellException("no command " + name + "; help lists all");
        }
        request.output().line(command.manual());
        request.output().fact("help", command.manual().lines().toList());
    }

    private static void version(Request request) throws ShellException {
        if (request.arguments().count() > 0) {
            throw request.command().usageException();
        }
        ServerVersion version = ServerVersion.CURRENT;
        request.output()
                .line(
                        "Zabra CLI version: "
                                + version.version()
                                + "-"
                                + version.commit()
                                + ", built on "
                                + version.built());
        request.output().fact("version", version.version());
        request.output().fact("commit", version.commit());
    }
}
