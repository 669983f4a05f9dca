package zabra.server.config;

import java.util.List;
import zabra.server.config.ConfigKey.Names;
import zabra.server.config.ConfigKey.Refused;

/**
 * Keys that ask for unsupported features. Ignoring them could leave a port closed or unprotected,
 * or keep servers from connecting.
 */
final class RefusedKeys {

    private static final String TRANSPORTS = "org.apache.zookeeper.server.";

    private RefusedKeys() {}

    /** All keys declared here. */
    static List<Refused> all() {
        return List.of(
                unless(
                        "3",
                        Names.plain("electionAlg"),
                        "Invalid electionAlg value. Only 3 is supported."),
                new Refused(
                        Names.prefixed("serverCnxnFactory"),
                        value ->
                                !value.matches(
                                        "(org\\.apache\\.zookeeper\\.server\\.)?(NIO|Netty)ServerCnxnFactory"),
                        "NIOServerCnxnFactory, NettyServerCnxnFactory",
                        "unknown class; expected "
                                + TRANSPORTS
                                + "NIOServerCnxnFactory or "
                                + TRANSPORTS
                                + "NettyServerCnxnFactory (both select the same transport); or"
                                + " remove the key"));
    }

    private static Refused unless(String harmless, Names names, String why) {
        return new Refused(names, value -> !value.equalsIgnoreCase(harmless), harmless, why);
    }
}
