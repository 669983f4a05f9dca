package zabra.cli.load;

import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;
import zabra.admin.survey.Sessions;
import zabra.tools.load.LoadText;

/** {@code zabra session}. */
@Command(name = "session", description = "Lists, shows, disconnects or expires sessions.")
public final class SessionCommand extends AdminCommand {
    private enum Action {
        LIST,
        SHOW,
        DISCONNECT,
        EXPIRE
    }

    @Parameters(
            index = "0",
            paramLabel = "ACTION",
            description = {
                "What to do.",
                "list: all sessions, also idle ones.",
                "show: its client and its ephemerals.",
                "disconnect: the client may return with its session.",
                "expire: its ephemerals are deleted, so it loses its locks."
            })
    private Action action;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "SESSION",
            description = "Its id, as zabra top shows it.")
    private String id;

    @Option(
            names = "--filter",
            paramLabel = "TEXT",
            description = "List only sessions with this text in their id, address or identities.")
    private String filter = "";

    @Option(names = "--limited", description = "List only sessions that a limit slows.")
    private boolean limited;

    @Override
    protected int run() throws IOException, InterruptedException {

        checkArguments();
        if (action == Action.DISCONNECT || action == Action.EXPIRE) {
            connection.announce();
        }
        return switch (action) {
            case LIST ->
                    show(
                            servers -> new Sessions(servers).list(limited, filter),
                            result -> LoadText.WHOLE.sessions(result.report()));
            case SHOW ->
                    show(
                            servers -> new Sessions(servers).show(id),
                            result -> LoadText.WHOLE.session(result.report()));
            case DISCONNECT ->
                    show(
                            servers -> new Sessions(servers).disconnect(id),
                            result ->
                                    List.of(
                                            "Disconnected "
                                                    + result.report().row().client().address()
                                                    + ". It may return with session "
                                                    + id
                                                    + "."));
            case EXPIRE ->
                    show(
                            servers -> new Sessions(servers).expire(id),
                            result ->
                                    List.of(
                                            "Expired session "
                                                    + id
                                                    + ". Ephemerals deleted: "
                                                    + result.report().row().ephemeralCount()));
        };
    }

    private void checkArguments() {
        if (action == Action.LIST) {
            if (id != null) {
                connection.takeLocal(id);
            }
        } else if (id == null) {
            throw report.usage("Missing required parameter: 'SESSION'");
        } else if (limited || !filter.isEmpty()) {
            throw report.usage("--filter and --limited are only for list");
        } else {
            try {
                id = new SessionId().convert(id);
            } catch (TypeConversionException e) {
                throw report.usage(e.getMessage());
            }
        }
    }
}
