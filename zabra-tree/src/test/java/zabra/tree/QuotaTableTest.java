package zabra.tree;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

final class QuotaTableTest {
    private final QuotaTable table = new QuotaTable();

    @Test
    void pathsWithTheSameHashAreToldApart() {
        table.put("/Aa", null, null);
        assertThat(table.covering("/BB/x")).isNull();
        table.put("/BB", null, null);
        table.remove("/Aa");
        assertThat(table.covering("/BB/x")).isEqualTo("/BB");
    }

    @Test
    void thePrefixesOfADeepPathAreNotCopied() {
        String deep = "/d".repeat(20_000);
        table.put("/d", null, null);
        table.put("/d/d", null, null);
        table.put("/e" + deep, null, null);
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = thread.getCurrentThreadAllocatedBytes();
        String covering = table.covering(deep);
        assertThat(thread.getCurrentThreadAllocatedBytes() - before)
                .isLessThan(50L * deep.length());
        assertThat(covering).isEqualTo("/d/d");
    }
}
