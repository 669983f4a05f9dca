package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HeapFreeRatioTest {
    private final HotSpotDiagnosticMXBean jvm =
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final List<String> before = ratios();
    private final HeapFreeRatio spare = new HeapFreeRatio();

    @AfterEach
    void asBefore() {
        spare.used(0);
    }

    @Test
    void besideASmallTreeTheJvmKeepsWhatItLikes() {
        spare.used(HeapFreeRatio.LARGE - 1);
        assertThat(ratios()).isEqualTo(before);
    }

    @Test
    void besideALargeTreeItKeepsLittle() {
        spare.used(HeapFreeRatio.LARGE);
        assertThat(ratios()).containsExactly("5", "12");
    }

    @Test
    void aTreeThatShrinksALittleIsStillLarge() {
        spare.used(HeapFreeRatio.LARGE);
        spare.used(HeapFreeRatio.SMALL);
        assertThat(ratios()).containsExactly("5", "12");

        spare.used(HeapFreeRatio.SMALL - 1);
        assertThat(ratios()).isEqualTo(before);
    }

    /** As OpenJ9's: it has the bean, and refuses every question. */
    @Test
    void aJvmWithoutSuchOptionsIsLeftAlone() {
        HotSpotDiagnosticMXBean other =
                (HotSpotDiagnosticMXBean)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {HotSpotDiagnosticMXBean.class},
                                (_, method, _) -> {
                                    throw new IllegalArgumentException(method.getName());
                                });
        assertThatCode(() -> new HeapFreeRatio(other).used(HeapFreeRatio.LARGE))
                .doesNotThrowAnyException();
    }

    private List<String> ratios() {
        return List.of(
                jvm.getVMOption("MinHeapFreeRatio").getValue(),
                jvm.getVMOption("MaxHeapFreeRatio").getValue());
    }
}
