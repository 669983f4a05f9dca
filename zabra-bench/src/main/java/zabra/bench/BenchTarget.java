package zabra.bench;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import zabra.client.Login;

/**
 * The servers that a benchmark loads, and how it connects to them.
 *
 * @param servers sessions are spread over them in turn
 * @param tls empty for plain text
 * @param verifiesHostName whether a server's certificate must name its host
 * @param login empty if sessions do not log in by SASL
 * @param auth what each session sends as addauth
 */
public record BenchTarget(
        List<InetSocketAddress> servers,
        Duration sessionTimeout,
        Optional<SSLContext> tls,
        boolean verifiesHostName,
        Optional<Login> login,
        List<Auth> auth) {
    /** An identity, such as the scheme digest with {@code user:password}. */
    public record Auth(String scheme, String secret) {}

    public BenchTarget {
        servers = List.copyOf(servers);
        check(!servers.isEmpty(), "--server names no server");
        check(sessionTimeout.isPositive(), "--session-timeout must be positive");
    }

    /** Without TLS and SASL. */
    public BenchTarget(List<InetSocketAddress> servers, Duration sessionTimeout) {
        this(servers, sessionTimeout, Optional.empty(), true, Optional.empty(), List.of());
    }

    public int sessionTimeoutMillis() {
        return (int) Math.min(sessionTimeout.toMillis(), Integer.MAX_VALUE);
    }

    /** Refuses an invalid option of a benchmark. The message names the option. */
    public static void check(boolean valid, String message) {
        if (!valid) {
            throw new IllegalArgumentException(message);
        }
    }
}
