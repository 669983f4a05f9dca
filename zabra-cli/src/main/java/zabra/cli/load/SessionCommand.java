package zabra.cli.load;

import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import zabra.tools.load.LoadText;
import zabra.tools.load.Sessions;

/** {@code zabra session}. */
@Command(name = "session", description = "Shows, disconnects or expires a session.")
public final class SessionCommand extends AdminCommand {
    private enum Action {
        SHOW,
        DISCONNECT,
        EXPIRE
    }

    @Parameters(
            index = "0",
            paramLabel = "ACTION",
            description = {
                "What to do.",
                "show: its client and its ephemerals.",
                "disconnect: the client may return with its session.",
                "expire: its ephemerals are deleted, so it loses its locks."
            })
    private Action action;

    @Parameters(
            index = "1",
            paramLabel = "SESSION",
            converter = SessionId.class,
            description = "Its id, as zabra top shows it.")
    private String id;

    @Override
    protected int run() throws IOException, InterruptedException {

        return switch (action) {
            case SHOW ->
                    show(
                            servers -> new Sessions(servers).show(id),
                            result -> new LoadText(result).session());
            case DISCONNECT ->
                    show(
                            servers -> new Sessions(servers).disconnect(id),
                            result ->
                                    List.of(
                                            "Disconnected "
                                                    + result.text("address")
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
                                                    + result.text("ephemeralCount")));
        };
    }
}
