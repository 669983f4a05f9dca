package zabra.interop.server;

import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Command lines that run a main class of this class path on this JDK. */
public final class JavaCommand {
    /**
     * For processes that live for seconds. They compile little, and the JVM neither relocates its
     * AOT cache nor writes a file of counters.
     */
    static final List<String> LIGHT_FLAGS =
            List.of(
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:C1MaxInlineSize=12",
                    "-XX:C1MaxInlineLevel=3",
                    "-XX:CompileThresholdScaling=3",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:ArchiveRelocationMode=0",
                    "-XX:-UsePerfData");

    /** Otherwise each process with TLS spends up to a second to encrypt its key in memory. */
    public static final String CHEAP_KEY_STORES = "-Dkeystore.pkcs12.keyPbeIterationCount=1";

    /** Only the tests use these jars. A JVM opens every jar of its class path at its start. */
    private static final Pattern JARS_OF_TESTS =
            Pattern.compile(
                    "/(junit|assertj|byte-buddy|jazzer|curator|kerb|bc(prov|pkix|util)|zabra-testkit)[^/]*\\.jar$");

    private JavaCommand() {}

    /** {@code java … mainClass arguments}, with a heap of at most {@code heapMib} MiB. */
    public static List<String> of(
            String mainClass, Map<String, String> properties, int heapMib, List<String> arguments) {
        ServerKind kind =
                mainClass.startsWith("org.apache") ? ServerKind.REFERENCE : ServerKind.ZABRA;
        return of(mainClass, properties, heapMib, light(kind), classPath(), arguments);
    }

    /** The same for a main class among the tests. */
    public static List<String> ofTest(
            Class<?> main, Map<String, String> properties, List<String> arguments) {
        return of(
                main.getName(),
                properties,
                128,
                LIGHT_FLAGS,
                System.getProperty("java.class.path"),
                arguments);
    }

    /** The same of a server. */
    public static List<String> of(ServerKind kind, ServerOptions options, String configFile) {
        return of(kind, options, options.properties(), configFile);
    }

    /**
     * The same with other properties than the options'. {@code -Dinterop.zabra} names the home
     * directory of another build of Zabra.
     */
    public static List<String> of(
            ServerKind kind,
            ServerOptions options,
            Map<String, String> properties,
            String configFile) {
        String home = System.getProperty("interop.zabra", "");
        boolean previous = options.version().equals(Releases.PREVIOUS_ZABRA);
        if (kind == ServerKind.ZABRA && (previous || !home.isEmpty())) {
            Path jars = previous ? Releases.jars(options.version()) : Path.of(home, "lib");
            return of(
                    kind.mainClass(),
                    properties,
                    options.heapMib(),
                    options.flags(),
                    jars.resolve("*").toString(),
                    kind.arguments(configFile));
        }
        boolean old = kind == ServerKind.REFERENCE && !options.version().isEmpty();
        return of(
                kind.mainClass(),
                properties,
                options.heapMib(),
                options.flags().equals(LIGHT_FLAGS) && !old ? light(kind) : options.flags(),
                old ? classPath(options.version()) : classPath(),
                kind.arguments(configFile));
    }

    private static List<String> light(ServerKind kind) {
        List<String> flags = new ArrayList<>(LIGHT_FLAGS);
        flags.addAll(SharedClasses.flags(kind, classPath()));
        return flags;
    }

    /** The same with these flags and this class path. */
    static List<String> of(
            String mainClass,
            Map<String, String> properties,
            int heapMib,
            List<String> flags,
            String classPath,
            List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xmx" + heapMib + "m");
        command.addAll(flags);
        command.add("-XX:+ExitOnOutOfMemoryError");
        command.add("--enable-native-access=ALL-UNNAMED");
        command.add("--sun-misc-unsafe-memory-access=allow");
        command.add(CHEAP_KEY_STORES);
        command.add("-Dlogback.configurationFile=" + resource("/logback-child.xml"));
        properties.forEach((key, value) -> command.add("-D" + key + "=" + value));
        command.add("-cp");
        command.add(classPath);
        command.add(mainClass);
        command.addAll(arguments);
        return command;
    }

    /**
     * The tests' class path without the tests, whose logging would take the place of the server's,
     * and without JLine, with which the reference's shell prints its prompt into pipes, too.
     */
    private static String classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.endsWith("test-classes"))
                .filter(entry -> !JARS_OF_TESTS.matcher(entry).find())
                .filter(entry -> !entry.contains("surefire") && !entry.contains("jline"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** An old ZooKeeper's own classes before those of the newest, whose libraries it shares. */
    private static String classPath(String version) {
        return Releases.jars(version)
                + "/*"
                + File.pathSeparator
                + Arrays.stream(classPath().split(File.pathSeparator))
                        .filter(entry -> !entry.contains("zookeeper"))
                        .collect(Collectors.joining(File.pathSeparator));
    }

    private static Path resource(String name) {
        try {
            return Path.of(JavaCommand.class.getResource(name).toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("resource " + name, e);
        }
    }
}
