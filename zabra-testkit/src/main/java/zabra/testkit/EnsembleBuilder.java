package zabra.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The settings of a {@link TestEnsemble}. Not thread-safe. */
public final class EnsembleBuilder {
    private static final int SERVERS_MAX = 7;
    private static final Pattern RESERVED =
            Pattern.compile(
                    "data(Log)?Dir|clientPort(Address)?|server\\..*|dynamicConfigFile|reconfigEnabled|sslQuorum");

    private final Map<String, String> settings =
            new TreeMap<>(
                    Map.ofEntries(
                            Map.entry("tickTime", "500"),
                            Map.entry("initLimit", "20"),
                            Map.entry("syncLimit", "10"),
                            Map.entry("maxSessionTimeout", "600000"),
                            Map.entry("maxClientCnxns", "0"),
                            Map.entry("forceSync", "no"),
                            Map.entry("preAllocSize", "0"),
                            Map.entry("admin.enableServer", "false"),
                            // A killed server would leave its socket in /tmp.
                            Map.entry("local.access", "false"),
                            Map.entry("4lw.commands.whitelist", "*"),
                            Map.entry("extendedTypesEnabled", "true"),
                            Map.entry("electionPortBindRetry", "1"),
                            Map.entry("nio.numSelectorThreads", "1")));
    private int servers = 1;
    private boolean childProcess;

    EnsembleBuilder() {}

    /** The number of servers, from 1 to 7; 1 by default. */
    public EnsembleBuilder servers(int count) {
        if (count < 1 || count > SERVERS_MAX) {
            throw new IllegalArgumentException(
                    "servers must be 1 to " + SERVERS_MAX + ", not " + count);
        }
        servers = count;
        return this;
    }

    /** Sets a key of {@code zoo.cfg} on all servers. An unknown key fails the start. */
    public EnsembleBuilder setting(String key, String value) {
        if (RESERVED.matcher(key).matches()) {
            throw new IllegalArgumentException(
                    "the test kit controls directories, ports and members, so "
                            + key
                            + " cannot be set");
        }
        settings.put(key, Objects.requireNonNull(value, key));
        return this;
    }

    /** Runs the servers in a child process even on Java 25. Older Javas always do. */
    public EnsembleBuilder childProcess(boolean value) {
        childProcess = value;
        return this;
    }

    /** Starts the servers, and waits until they serve. */
    public TestEnsemble start() {
        try {
            return TestEnsemble.start(Host.get(childProcess), servers, Map.copyOf(settings));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the test servers", e);
        }
    }
}
