package zabra.server.config;

import java.util.List;
import zabra.server.config.ConfigKey.Names;
import zabra.server.config.ConfigKey.Refused;

/**
 * Keys that ask for what this build cannot do, where starting without it would surprise: clients
 * would find no port, or a door open that was to be locked, or servers would not meet.
 */
final class RefusedKeys {

    private static final String TRANSPORTS = "org.apache.zookeeper.server.";

    private RefusedKeys() {}

    /** All of them. */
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
                        true,
                        "unknown class; expected "
                                + TRANSPORTS
                                + "NIOServerCnxnFactory or "
                                + TRANSPORTS
                                + "NettyServerCnxnFactory (both select the same transport); or"
                                + " remove the key"));
    }

    private static Refused unless(String harmless, Names names, String why) {
        return new Refused(names, value -> !value.equalsIgnoreCase(harmless), harmless, true, why);
    }
}
