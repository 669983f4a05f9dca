package zabra.server.run;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import zabra.tree.ChunkLayout;

/** Reads the size of heap regions and the limit of direct memory from the JVM. */
public final class HeapLayout {
    private HeapLayout() {}

    /** How the tree's memory is cut up so that the collector never moves it. */
    public static ChunkLayout ofThisJvm() {
        return ChunkLayout.of(regionBytes(), Runtime.getRuntime().maxMemory());
    }

    /** The most direct memory. By default the JVM allows as much as heap. */
    public static long directBytes() {
        long given = Long.parseLong(option("MaxDirectMemorySize", "0"));
        return given > 0 ? given : Runtime.getRuntime().maxMemory();
    }

    /** The size of a region of the heap; 0 if the collector has none. */
    private static long regionBytes() {
        // The option has no meaning with other collectors.
        return Boolean.parseBoolean(option("UseG1GC", "false"))
                ? Long.parseLong(option("G1HeapRegionSize", "0"))
                : 0;
    }

    private static String option(String name, String ifUnknown) {
        try {
            return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption(name)
                    .getValue();
        } catch (IllegalArgumentException e) {
            return ifUnknown;
        }
    }
}
