package zabra.server.telemetry.status;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The properties of the JVM and its machine that {@code envi} shows. */
public final class JvmEnvironment {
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
    public static Map<String, String> environment() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("zookeeper.version", ServerVersion.CURRENT.asReference());
        all.put("host.name", HostName.VALUE);
        for (String property : PROPERTIES) {
            all.put(property, System.getProperty(property, "<NA>"));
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

    /** Resolves the host name once, on first use, because that may take seconds. */
    private static final class HostName {
        static final String VALUE = find();

        private static String find() {
            try {
                return InetAddress.getLocalHost().getCanonicalHostName();
            } catch (UnknownHostException _) {
                return "<NA>";
            }
        }
    }
}
