package zabra.server.serving.start;

import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import zabra.admin.reports.NextFlags;
import zabra.server.config.ConfigReader;
import zabra.server.config.StartFiles;

/** Describes the flags of this process, so that a running server can compare two processes. */
public final class ProcessFlags {

    /**
     * Agents, and the JDK's settings for networks, TLS and Kerberos. A server cannot try other
     * values for these in its own JVM. The JAAS file is a key, which the server can try.
     */
    private static final Pattern UNTRIED =
            Pattern.compile(
                    "-(javaagent|agentpath|agentlib):|-D(?!java\\.security\\.(auth\\.login\\.config|egd)=)"
                        + "(javax?|jdk|sun|com\\.sun)\\.(net|security|tls|certpath|jsse)\\.");

    private static final Pattern JMX_PORT =
            Pattern.compile("-Dcom\\.sun\\.management\\.jmxremote\\.(?:rmi\\.)?port=(\\d{1,5})");

    private static final int PORT_MAX = 65_535;

    private ProcessFlags() {}

    /** The ports of remote JMX. bin/zabra has kept their flags from the JVM of a check. */
    public static List<NeededPort> jmxPorts() {
        return JvmFiles.keptFromCheck(System.getenv()).stream()
                .map(JMX_PORT::matcher)
                .filter(Matcher::matches)
                .map(flag -> Integer.parseInt(flag.group(1)))
                .filter(port -> port <= PORT_MAX)
                .distinct()
                .map(port -> new NeededPort("the JMX port", new InetSocketAddress(port)))
                .toList();
    }

    /**
     * @param config the zoo.cfg beside the environment files
     */
    public static NextFlags ofThisProcess(Optional<Path> config) {
        return new NextFlags(
                List.copyOf(StartFiles.environment(config).values()),
                lines(System.getProperties()).toList(),
                lines(System.getenv())
                        .filter(line -> ConfigReader.setsKey(line) || JvmFiles.reads(line))
                        .toList(),
                untried());
    }

    /** The flags of this process whose effect no trial shows. */
    public static List<String> untried() {
        return Stream.concat(
                        ManagementFactory.getRuntimeMXBean().getInputArguments().stream(),
                        JvmFiles.keptFromCheck(System.getenv()).stream())
                .filter(flag -> UNTRIED.matcher(flag).lookingAt())
                .toList();
    }

    private static Stream<String> lines(Map<?, ?> values) {
        return values.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue());
    }
}
