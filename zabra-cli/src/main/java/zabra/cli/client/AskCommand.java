package zabra.cli.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Subcommand;
import zabra.client.FourLetterWord;
import zabra.client.Sockets;
import zabra.json.JsonObject;
import zabra.protocol.WordAnswer;
import zabra.tools.connect.ClientSettings;

/** Asks a four-letter word. */
@Command(
        name = "ask",
        description = "Prints a server's answer to a four-letter word.",
        footer = {"", "Example:", "  zabra ask srvr"})
public final class AskCommand extends Subcommand {
    private static final int WORD_LENGTH = 4;
    private static final char TLS_ALERT = 0x15;
    private static final int TIMEOUT_MILLIS = 10_000;

    /** A four-letter word has no session, and so no identity. */
    @Mixin
    private final ConnectionOptions connection = ConnectionOptions.without("--auth", "--auth-file");

    @Parameters(
            paramLabel = "WORD",
            description =
                    "The word srvr, or one that the server's 4lw.commands.whitelist allows, such as"
                            + " mntr.")
    private String word;

    @Override
    protected int run() throws IOException, InterruptedException {
        if (word.length() != WORD_LENGTH) {
            throw report.usage("'" + word + "' is no word of four letters");
        }
        String answer = ask().stripTrailing();
        if (answer.isEmpty() || answer.charAt(0) == TLS_ALERT) {
            throw new IOException(
                    "the server did not answer "
                            + word
                            + ": it does not know this word, or its port needs TLS (try --tls)");
        }
        report.result(() -> new JsonObject().put("word", word).put("answer", answer), () -> answer);
        if (new WordAnswer(answer).isRefused()) {
            report.warn(
                    "add "
                            + word
                            + " to 4lw.commands.whitelist in the server's zoo.cfg, and restart the"
                            + " server");
        }
        return 0;
    }

    private String ask() throws IOException, InterruptedException {
        if (connection.isLocal()) {
            return new Connections(connection).target().local().orElseThrow().ask(word);
        }
        InetSocketAddress server = connection.servers().servers().getFirst();
        ClientSettings settings = connection.settings();
        Sockets sockets = settings.sockets();
        try {
            return FourLetterWord.ask(server, word, TIMEOUT_MILLIS, sockets);
        } catch (IOException e) {
            throw new IOException(
                    Failure.text(e)
                            + new ConnectionAdvice(connection).toReach(settings.tls().isPresent()),
                    e);
        }
    }
}
