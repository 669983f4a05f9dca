package zabra.server.telemetry.status;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import zabra.network.threads.Work;

/** The properties of the JVM and its machine that {@code envi} shows. */
public final class JvmEnvironment {
    public static final String UNKNOWN = "<NA>";

    private static final List<String> PROPERTIES =
            List.of(
                    "java.version",
                    "java.vendor",
                    "java.home",
                    "java.class.path",
                    "java.library.path",
                    "java.io.tmpdir",
                    "java.compiler",
                    "os.name",
                    "os.arch",
                    "os.version",
                    "user.name",
                    "user.home",
                    "user.dir");

    private JvmEnvironment() {}

    /** The properties in report order. */
    public static Map<String, String> environment(ServerStatus status) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("zookeeper.version", ServerVersion.CURRENT.asReference());
        all.put("host.name", status.hostName());
        for (String property : PROPERTIES) {
            all.put(property, System.getProperty(property, UNKNOWN));
        }
        Runtime runtime = Runtime.getRuntime();
        // ZooKeeper 3.10 has the first names, and older versions have the second.
        for (String prefix : List.of("jvm.memory.", "os.memory.")) {
            all.put(prefix + "free", megabytes(runtime.freeMemory()));
            all.put(prefix + "max", megabytes(runtime.maxMemory()));
            all.put(prefix + "total", megabytes(runtime.totalMemory()));
        }
        return all;
    }

    private static String megabytes(long bytes) {
        return (bytes >> 20) + "MB";
    }

    /** Asks the name server in the background, because it may hang. */
    public static CompletableFuture<String> lookUpHostName() {
        return CompletableFuture.supplyAsync(JvmEnvironment::hostName, Work.STATUS);
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException _) {
            return UNKNOWN;
        }
    }
}
