package zabra.cli.launcher;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * Sets how much unused heap the JVM may keep. With a large tree this is an eighth, so that the rest
 * is returned to the system. With a small tree the JVM's default stays, because a small heap that
 * is nearly full would be collected all the time. Ratios that were given to the JVM are not
 * changed.
 *
 * <p>One thread at a time.
 */
final class HeapFreeRatio {
    private static final String LEAST = "MinHeapFreeRatio";
    private static final String MOST = "MaxHeapFreeRatio";

    /** The used heap, in bytes, from which a tree is large. */
    static final long LARGE = 256L << 20;

    /** Lower, so that the ratios do not change with every collection. */
    static final long SMALL = 192L << 20;

    /** In percent of the heap. */
    private static final int LARGE_LEAST = 5;

    private static final int LARGE_MOST = 12;

    private final HotSpotDiagnosticMXBean jvm;
    private final String least;
    private final String most;
    private final boolean ours;
    private boolean large;

    HeapFreeRatio() {
        this(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class));
    }

    HeapFreeRatio(HotSpotDiagnosticMXBean jvm) {
        this.jvm = jvm;
        Optional<VMOption> leastNow = option(LEAST);
        Optional<VMOption> mostNow = option(MOST);
        ours = leastNow.isPresent() && mostNow.isPresent();
        least = leastNow.map(VMOption::getValue).orElse("");
        most = mostNow.map(VMOption::getValue).orElse("");
    }

    /** Empty if the option was set by the user, is read-only, or is unknown (OpenJ9). */
    private Optional<VMOption> option(String name) {
        try {
            return Optional.of(jvm.getVMOption(name))
                    .filter(VMOption::isWriteable)
                    .filter(option ->
                            option.getOrigin() == VMOption.Origin.DEFAULT
                                    || option.getOrigin() == VMOption.Origin.MANAGEMENT);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * @param used bytes, after a collection
     */
    void used(long used) {
        if (!ours) {
            return;
        }
        // The least must never be above the most.
        if (!large && used >= LARGE) {
            large = true;
            jvm.setVMOption(LEAST, Integer.toString(LARGE_LEAST));
            jvm.setVMOption(MOST, Integer.toString(LARGE_MOST));
        } else if (large && used < SMALL) {
            large = false;
            jvm.setVMOption(MOST, most);
            jvm.setVMOption(LEAST, least);
        }
    }
}
