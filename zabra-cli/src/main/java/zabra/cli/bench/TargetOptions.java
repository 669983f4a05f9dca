package zabra.cli.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import zabra.bench.BenchTarget;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.terminal.Durations;
import zabra.tools.connect.ClientSettings;

/** The options that tell a benchmark how to connect. */
final class TargetOptions {
    @Option(
            names = {"-c", "--connect"},
            paramLabel = "HOST:PORT",
            description = "The same as --server. May be repeated.")
    private List<String> connect = new ArrayList<>();

    @Option(
            names = "--session-timeout",
            paramLabel = "DURATION",
            defaultValue = "30s",
            converter = Durations.Seconds.class,
            description = "The timeout of each session (30s). A bare number is seconds.")
    private Duration sessionTimeout;

    /** The command declares {@code connection}. */
    BenchTarget target(ConnectionOptions connection) throws IOException {
        if (!connect.isEmpty()) {
            connection.takeServers(String.join(",", connect));
        }
        connection.announce();
        ClientSettings settings = connection.settings();
        return new BenchTarget(
                connection.addresses(),
                sessionTimeout,
                settings.tls(),
                settings.verifiesHostName(),
                settings.login(),
                connection.credentials().stream()
                        .map(each -> new BenchTarget.Auth(each.scheme(), each.secret()))
                        .toList());
    }
}
