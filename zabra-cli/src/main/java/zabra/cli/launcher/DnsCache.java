package zabra.cli.launcher;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.security.Security;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import zabra.server.selfcheck.forecast.DnsFailures;

/**
 * How a server's JVM keeps host names. By default the JVM keeps an address for 30 seconds, and a
 * failure for 10. A server that returns with a new address would not be found during this time. So
 * a server asks DNS each time, and uses an earlier answer only while DNS is slow or down.
 *
 * <p>The JDK loads this class as a service. So the look-ups inside its Kerberos code are covered,
 * too.
 */
public final class DnsCache extends InetAddressResolverProvider {
    private static final String TTL = "networkaddress.cache.ttl";
    private static final String NEGATIVE_TTL = "networkaddress.cache.negative.ttl";

    /** The value in the file {@code java.security} that comes with the JDK. */
    private static final String SHIPPED_NEGATIVE_TTL = "10";

    private static volatile boolean forServer;

    /** Must be called before the first look-up, because the JVM reads its settings once. */
    public static void setUpForServer() {
        settings(Security::getProperty, System::getProperty).forEach(Security::setProperty);
        forServer = true;
    }

    /** The security properties that switch the JVM's cache off, unless the operator has set it. */
    static Map<String, String> settings(
            UnaryOperator<String> security, UnaryOperator<String> system) {
        Map<String, String> settings = new HashMap<>();
        if (security.apply(TTL) == null && system.apply("sun.net.inetaddr.ttl") == null) {
            settings.put(TTL, "0");
        }
        String negative = security.apply(NEGATIVE_TTL);
        if (negative == null || negative.equals(SHIPPED_NEGATIVE_TTL)) {
            String flag = system.apply("sun.net.inetaddr.negative.ttl");
            settings.put(NEGATIVE_TTL, flag == null ? "0" : flag);
        }
        return settings;
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        Resolver resolver = new Resolver(configuration.builtinResolver(), () -> forServer);
        DnsFailures.register(
                host -> resolver.current() instanceof LastAnswers answers && answers.isKept(host));
        return resolver;
    }

    /**
     * Uses {@link LastAnswers} once this process is a server. The JDK asks for its resolver only
     * once, and remote JMX or an agent makes it ask before the main method runs.
     */
    static final class Resolver implements InetAddressResolver {
        private final InetAddressResolver system;
        private final BooleanSupplier isServer;
        private LastAnswers lastAnswers;

        Resolver(InetAddressResolver system, BooleanSupplier isServer) {
            this.system = system;
            this.isServer = isServer;
        }

        private synchronized InetAddressResolver current() {
            if (lastAnswers == null && isServer.getAsBoolean()) {
                lastAnswers = new LastAnswers(system, LastAnswers.SLOW);
            }
            return lastAnswers == null ? system : lastAnswers;
        }

        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
                throws UnknownHostException {
            return current().lookupByName(host, policy);
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            return current().lookupByAddress(address);
        }
    }

    @Override
    public String name() {
        return "zabra";
    }
}
