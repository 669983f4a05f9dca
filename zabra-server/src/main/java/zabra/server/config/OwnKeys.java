package zabra.server.config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import zabra.network.http.HttpPortOptions;
import zabra.peer.limits.MemoryLimits;
import zabra.protocol.Id;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;

/** The keys that ZooKeeper does not have. None of them is a system property. */
final class OwnKeys {
    /** A server id, and so a pod's ordinal, has at most three digits. */
    private static final int ORDINAL_DIGITS_MAX = 3;

    private static final List<Applied<?>> ALL = new ArrayList<>();

    private OwnKeys() {}

    /** Whether unknown keys are errors. Without this key, the reader and the name decide. */
    static final Applied<Boolean> STRICT = key("config.strict", Values.trueOrFalse(), null);

    static final Applied<Integer> HEALTH_PORT =
            key("health.port", Values.whole(0, 65535, ""), HttpPortOptions.NONE);
    static final Applied<String> HEALTH_ADDRESS = key("health.address", Values.text(), "");
    private static final Applied<Integer> CONSOLE_PORT =
            key("console.port", Values.whole(0, 65535, ""), HttpPortOptions.NONE);
    private static final Applied<String> CONSOLE_ADDRESS =
            key(
                    "console.address",
                    Values.matching("\\S+", "an address, or 0.0.0.0 for all"),
                    "127.0.0.1");
    private static final Applied<Boolean> CONSOLE_WRITE =
            key("console.write", Values.trueOrFalse(), false);
    private static final Applied<Boolean> CONSOLE_IP_IDENTITY =
            key("console.ipIdentity", Values.trueOrFalse(), false);
    private static final Applied<String> CONSOLE_HOSTS =
            key(
                    "console.hosts",
                    Values.matching("[-\\w., ]*", "host names without ports, separated by commas"),
                    "");
    private static final Applied<String> CONSOLE_LINKS =
            key(
                    "console.links",
                    Values.matching(
                            "(\\d{1,18}=https?://[^\\s,#]+ *(, *|$))*",
                            "a list such as 1=https://zk1:8181/,2=https://zk2:8181/"),
                    "");

    static final Applied<String> CLUSTER_NAME =
            key(
                    "cluster.name",
                    Values.matching(
                            "[A-Za-z0-9][-A-Za-z0-9._/]{0,199}",
                            "up to 200 letters, digits, and - . _ /"),
                    "");
    static final Applied<String> MEMBER_NAME =
            key(
                    "member.name",
                    Values.matching(
                            "(.*-)?[0-9]{1," + ORDINAL_DIGITS_MAX + "}",
                            "a name that ends with a number, such as zabra-0"),
                    "");
    static final Applied<Integer> MEMBER_FIRST = key("member.first", Values.whole(0, 255, ""), 1);
    static final Applied<Integer> MEMBER_STOP_WAIT =
            key("member.stopWaitSeconds", Values.whole(0, 86_400, "seconds"), 0);

    /** See {@link QuorumPortsConfig#failoverTimeoutMillis}. */
    static final Applied<Integer> FAILOVER_TIMEOUT =
            key(
                    "failover.timeoutMs",
                    Values.whole(0, 600_000, "milliseconds"),
                    QuorumPortsConfig.FAILOVER_TIMEOUT_MILLIS);

    /** Whether {@code zoo.cfg} follows the members of the ensemble. */
    static final Applied<Boolean> CONFIG_UPDATE = key("config.update", Values.trueOrFalse(), true);

    /** Whether the replicas of this server's StatefulSet are the voters. */
    static final Applied<Scaling> MEMBER_SCALING =
            key(
                    "member.scaling",
                    Values.choice(
                            Map.of("off", Scaling.OFF, "kubernetes", Scaling.KUBERNETES),
                            "off or kubernetes"),
                    Scaling.OFF);

    /** The client address in a server line is the one that clients use, not where to listen. */
    static final Applied<Boolean> CLIENT_ADVERTISED =
            key("client.advertised", Values.trueOrFalse(), false);

    /** Whether clients move if this server has far more than the others. */
    static final Applied<Boolean> CLIENT_SPREAD = key("client.spread", Values.trueOrFalse(), false);

    static final Applied<Long> MEMORY_BUDGET =
            key("memory.budgetBytes", Values.wholeLong(16L << 20, Long.MAX_VALUE, "(bytes)"), null);
    static final Applied<Integer> IDENTITY_BYTES =
            key(
                    "memory.identityBytes",
                    Values.whole(MemoryLimits.SMALL_BYTES, Integer.MAX_VALUE, "(bytes)"),
                    MemoryConfig.DEFAULT.identityBytesMax());

    static final Applied<Duration> SCRUB_INTERVAL =
            key("scrub.interval", Values.interval("").orNothing(), ScrubConfig.DEFAULT.interval());
    static final Applied<Long> SCRUB_RATE =
            key(
                    "scrub.bytesPerSecond",
                    Values.wholeLong(64L << 10, Long.MAX_VALUE, "(bytes)"),
                    ScrubConfig.DEFAULT.bytesPerSecond());

    static final Applied<List<Id>> LOAD_ADMINISTRATORS =
            key("load.administrators", Values.identities(), List.of());
    static final Applied<Boolean> LOCAL_ACCESS = key("local.access", Values.trueOrFalse(), true);

    static final Applied<Boolean> KEEPER = key("keeper.extensions", Values.trueOrFalse(), false);
    static final Applied<List<String>> LINEARIZABLE =
            key("read.linearizable", Values.subtrees(), List.of());

    /** All keys declared here. */
    static List<Applied<?>> all() {
        return List.copyOf(ALL);
    }

    /** The server id from {@code member.name}; empty if {@code myid} supplies it. */
    static OptionalLong memberId(Settings settings) {
        String name = settings.get(MEMBER_NAME);
        if (name.isEmpty()) {
            return OptionalLong.empty();
        }
        int ordinal = Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
        return OptionalLong.of((long) settings.get(MEMBER_FIRST) + ordinal);
    }

    static ConsoleConfig console(Settings settings) {
        Map<Long, String> links = new HashMap<>();
        for (String link : items(settings.get(CONSOLE_LINKS))) {
            String[] parts = link.split("=", 2);
            links.put(Long.valueOf(parts[0]), parts[1]);
        }
        ConsoleConfig console =
                new ConsoleConfig(
                        new HttpPortOptions(
                                settings.get(CONSOLE_PORT), settings.get(CONSOLE_ADDRESS)),
                        settings.get(CONSOLE_WRITE),
                        items(settings.get(CONSOLE_HOSTS)),
                        settings.get(CONSOLE_IP_IDENTITY),
                        links);
        return console.port().isListening() ? console : ConsoleConfig.OFF;
    }

    private static List<String> items(String list) {
        return Stream.of(list.split("[, ]", -1)).filter(item -> !item.isEmpty()).toList();
    }

    private static <T> Applied<T> key(String name, Values<T> values, T fallback) {
        Applied<T> key = new Applied<>(Names.plain(name), values, fallback, false);
        ALL.add(key);
        return key;
    }
}
