package zabra.server.config;

import java.util.List;
import java.util.Map;
import zabra.network.http.HttpPortOptions;

/**
 * The settings of the console.
 *
 * @param port where it listens ({@code console.port}, {@code console.address})
 * @param write whether it may change anything ({@code console.write})
 * @param hosts the host names that browsers may use, beside {@code localhost} and IP addresses
 * @param ipIdentity whether a browser's address counts for {@code ip} ACLs
 * @param links the URLs of the members' consoles, by server id
 */
public record ConsoleConfig(
        HttpPortOptions port,
        boolean write,
        List<String> hosts,
        boolean ipIdentity,
        Map<Long, String> links) {
    public static final ConsoleConfig OFF =
            new ConsoleConfig(HttpPortOptions.OFF, false, List.of(), false, Map.of());

    public ConsoleConfig {
        hosts = List.copyOf(hosts);
        links = Map.copyOf(links);
    }
}
