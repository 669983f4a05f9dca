package zabra.testkit.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import zabra.network.client.ClientPortOptions;
import zabra.network.quorum.QuorumBindException;
import zabra.server.ServerEnvironment;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.server.serving.ensemble.FailoverWarmUp;

/**
 * Executes commands of the form {@code VERB CONFIG-FILE}. They are text, so that they can cross
 * class loaders and processes. Thread-safe.
 */
public final class ServerHost implements UnaryOperator<String> {
    private static final long HEAP_BYTES = 256L << 20;
    private static final long DIRECT_BYTES = 64L << 20;

    private record Running(ZabraServer server, PausableClock clock) {}

    private final Map<String, Running> servers = new ConcurrentHashMap<>();

    public ServerHost() {
        FailoverWarmUp.skip();
    }

    @Override
    public String apply(String command) {
        String[] words = command.split(" ", 2);
        switch (words[0]) {
            case "start" -> {
                return start(words[1]);
            }
            case "log" -> {
                return MemoryLog.text();
            }
            case "pause", "resume" ->
                    servers.get(words[1]).clock().setPaused(words[0].equals("pause"));
            case "kill" -> kill(servers.remove(words[1]));
            default -> throw new IllegalArgumentException(command);
        }
        return "";
    }

    /** Returns the client port; nothing if a port for the other servers is in use. */
    private String start(String file) {
        try {
            ServerConfig config =
                    ConfigReader.of(Map.of(), new Properties())
                            .strict()
                            .read(Path.of(file), List.of())
                            .config()
                            .withClientPort(
                                    new ClientPortOptions(
                                            ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
            PausableClock clock = new PausableClock();
            ZabraServer server =
                    ZabraServer.start(
                            config,
                            ServerEnvironment.system()
                                    .withClock(clock)
                                    .withMemory(HEAP_BYTES, DIRECT_BYTES)
                                    .withJmx(false));
            servers.put(file, new Running(server, clock));
            return Integer.toString(server.clientPort());
        } catch (QuorumBindException e) {
            return "";
        } catch (ConfigException | IOException e) {
            throw new IllegalStateException("The server cannot start: " + e.getMessage(), e);
        }
    }

    private static void kill(Running running) {
        running.clock().setPaused(false);
        // A failed server does not hand over, and does not wait for its clients.
        running.server().exitCode().complete(1);
        running.server().close();
    }
}
