package zabra.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class BenchOptionsTest {
    private static TestOptions options(Workload workload) {
        return new TestOptions(
                List.of(InetSocketAddress.createUnresolved("localhost", 2181)), workload);
    }

    @Test
    void readsUseAThousandZnodesByDefault() {
        assertThat(options(Workload.READ).build().requests().znodes()).isEqualTo(1000);
    }

    @Test
    void depthOneHasOneOutstandingRequest() {
        assertThat(options(Workload.DEPTH1).outstanding(16).build().load().outstanding())
                .isEqualTo(1);
    }

    @Test
    void childrenWorksOnFewZnodesUnlessTold() {
        assertThat(options(Workload.CHILDREN).build().requests().znodes()).isEqualTo(10);
        assertThat(options(Workload.CHILDREN).znodes(7).build().requests().znodes()).isEqualTo(7);
    }

    @Test
    void thereAreNoMoreThreadsThanConnections() {
        assertThat(options(Workload.READ).connections(2).threads(8).build().load().threads())
                .isEqualTo(2);
    }

    @Test
    void aWrongValueIsNamedAsItIsTyped() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options(Workload.READ).connections(0).build())
                .withMessageContaining("--connections");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options(Workload.MIX).readPercent(101).build())
                .withMessageContaining("--reads");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options(Workload.READ).duration(Duration.ZERO).build())
                .withMessageContaining("--duration");
    }

    @Test
    void burstsAreOfWhatMayBeOutstandingAtARate() {
        assertThat(options(Workload.WRITE).rate(100).burst(16).build().load().burst())
                .isEqualTo(16);
        assertThat(options(Workload.DEPTH1).rate(100).burst(16).build().load().burst())
                .isEqualTo(1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options(Workload.WRITE).rate(100).burst(17).build())
                .withMessageContaining("--burst");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options(Workload.WRITE).burst(2).build())
                .withMessageContaining("--rate");
    }

    @Test
    void workloadsAreFoundByTheirWord() {
        assertThat(Workload.of("write")).contains(Workload.WRITE);
        assertThat(Workload.of("Depth1")).contains(Workload.DEPTH1);
        assertThat(Workload.of("fly")).isEmpty();
    }
}
