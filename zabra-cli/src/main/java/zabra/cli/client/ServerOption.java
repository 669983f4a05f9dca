package zabra.cli.client;

import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import zabra.client.ConnectString;
import zabra.client.FourLetterWord;
import zabra.client.ZabraClient;

/** The option {@code --server} of the commands that send one request. */
final class ServerOption {
    private static final int TIMEOUT_MILLIS = 10_000;

    @Option(
            names = {"-s", "--server"},
            paramLabel = "HOST:PORT",
            defaultValue = "localhost:2181",
            converter = Servers.class,
            description = "The server to ask, or several with commas (localhost:2181).")
    private ConnectString servers;

    @Mixin private TlsOption tls;

    ZabraClient connect(LocalOption local) throws IOException, InterruptedException {
        return local.connect(servers, tls.settings(null), Duration.ofMillis(TIMEOUT_MILLIS));
    }

    String word(String word) throws IOException {
        return FourLetterWord.ask(
                servers.servers().getFirst(), word, TIMEOUT_MILLIS, tls.settings(null).sockets());
    }

    /** A connect string, as ZooKeeper's clients write it. */
    static final class Servers implements ITypeConverter<ConnectString> {
        @Override
        public ConnectString convert(String text) {
            try {
                return ConnectString.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
