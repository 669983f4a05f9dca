package zabra.cli.client;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Asks a four-letter word. */
@Command(
        name = "ask",
        description = "Prints a server's answer to a four-letter word.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  zabra ask srvr"})
public final class AskCommand implements Callable<Integer> {
    private static final int WORD_LENGTH = 4;
    private static final char TLS_ALERT = 0x15;

    @Mixin private ServerOption server;

    @Parameters(
            paramLabel = "WORD",
            description =
                    "srvr, and what the server's 4lw.commands.whitelist allows beside it: mntr,"
                            + " ruok, ...")
    private String word;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        if (word.length() != WORD_LENGTH) {
            throw new ParameterException(
                    spec.commandLine(), "'" + word + "' is no word of four letters");
        }
        String answer = server.word(word).stripTrailing();
        if (answer.isEmpty() || answer.charAt(0) == TLS_ALERT) {
            throw new IOException(
                    "the server did not answer "
                            + word
                            + ": it does not know this word, or its port needs TLS (try --tls)");
        }
        spec.commandLine().getOut().println(answer);
        return 0;
    }
}
