package zabra.cli.load;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import zabra.cli.client.LocalOption;
import zabra.tools.load.LoadText;
import zabra.tools.load.Sessions;

/** {@code zabra session}. */
@Command(
        name = "session",
        description = "Shows, disconnects or expires a session.",
        mixinStandardHelpOptions = true)
public final class SessionCommand implements Callable<Integer> {
    private enum Action {
        SHOW,
        DISCONNECT,
        EXPIRE
    }

    @Parameters(
            index = "0",
            paramLabel = "ACTION",
            description = {
                "show: its client and its ephemerals.",
                "disconnect: the client may return with its session.",
                "expire: its ephemerals are deleted, so it loses its locks."
            })
    private Action action;

    @Parameters(
            index = "1",
            paramLabel = "SESSION",
            converter = AdminOptions.SessionId.class,
            description = "Its id, as zabra top shows it.")
    private String id;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = LocalOption.LABEL,
            description = LocalOption.HELP)
    private String local;

    @Mixin private AdminOptions options;

    @Override
    public Integer call() throws IOException, InterruptedException {
        options.ensemble.takeLocal(local);
        return switch (action) {
            case SHOW ->
                    options.run(
                            servers -> new Sessions(servers).show(id),
                            result -> new LoadText(result).session());
            case DISCONNECT ->
                    options.run(
                            servers -> new Sessions(servers).disconnect(id),
                            result ->
                                    List.of(
                                            "Disconnected "
                                                    + result.text("address")
                                                    + ". It may return with session "
                                                    + id
                                                    + "."));
            case EXPIRE ->
                    options.run(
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
