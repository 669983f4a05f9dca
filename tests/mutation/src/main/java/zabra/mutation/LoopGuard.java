package zabra.mutation;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Fails a test that a mutant keeps in a loop. PIT would wait for a timeout, and start another JVM.
 * This counts processor time, so a loaded machine does not make a mutant seem noticed.
 */
public final class LoopGuard implements TestExecutionListener {
    private static final ClassFile FILES = ClassFile.of();

    /** The calls of {@link #check} alone make some tests three times as slow. */
    static final int FACTOR = 10;

    private static final long SPARE_NANOS = 500_000_000;
    private static final int CHECK_EVERY = 1024;

    /** What each test took at first. Each JVM runs its tests once before the first mutant. */
    private static final Map<String, Long> NORMAL_NANOS = new HashMap<>();

    private static Thread thread;
    private static long startNanos;
    private static long limitNanos;
    private static int calls;

    /** The limit cannot be reached sooner. Reading the processor time would slow tight loops. */
    private static long nextLookNanos;

    /** Makes a class call {@link #check} before each jump and return. */
    static byte[] addTo(byte[] bytes) {
        ClassDesc guard = ClassDesc.of(LoopGuard.class.getName());
        return FILES.transformClass(
                FILES.parse(bytes),
                ClassTransform.transformingMethodBodies((code, element) -> {
                    if (element instanceof BranchInstruction
                            || element instanceof ReturnInstruction) {
                        code.invokestatic(guard, "check", ConstantDescs.MTD_void);
                    }
                    code.with(element);
                }));
    }

    /** Called by mutated classes. */
    public static void check() {
        if (++calls % CHECK_EVERY == 0
                && Thread.currentThread().equals(thread)
                && System.nanoTime() - nextLookNanos > 0) {
            look();
        }
    }

    private static void look() {
        long leftNanos = limitNanos - (nanos() - startNanos);
        if (leftNanos < 0) {
            throw new AssertionError("the mutant keeps this test in a loop");
        }
        nextLookNanos = System.nanoTime() + leftNanos;
    }

    private static long nanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    /** A test's object is made before the test starts, in the time of its class. */
    @Override
    public void executionStarted(TestIdentifier test) {
        thread = Thread.currentThread();
        limitNanos =
                FACTOR * NORMAL_NANOS.getOrDefault(test.getUniqueId(), SPARE_NANOS / FACTOR)
                        + SPARE_NANOS;
        startNanos = nanos();
        nextLookNanos = System.nanoTime() + limitNanos;
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest()) {
            NORMAL_NANOS.putIfAbsent(test.getUniqueId(), nanos() - startNanos);
        }
        thread = null;
    }
}
