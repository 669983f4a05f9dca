package zabra.peer.stats;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DistributionTest {
    private final Distribution values = new Distribution();

    @Test
    void isAllZeroBeforeTheFirstValue() {
        assertThat(values.count() + values.total() + values.min() + values.max()).isZero();
        assertThat(values.average()).isZero();
        assertThat(values.percentile(0.99)).isZero();
    }

    @Test
    void percentilesAreAtMostAQuarterTooGreat() {
        for (int i = 1; i <= 100_000; i++) {
            values.add(i);
        }
        assertThat(values.count()).isEqualTo(100_000);
        assertThat(values.min()).isEqualTo(1);
        assertThat(values.max()).isEqualTo(100_000);
        assertThat(values.average()).isEqualTo(50_000.5);
        assertThat(values.percentile(0.5)).isBetween(50_000L, 62_500L);
        assertThat(values.percentile(0.001)).isBetween(100L, 125L);
        assertThat(values.percentile(1)).isEqualTo(100_000);
        assertThat(values.countUpTo(1 << 16)).isBetween(50_000L, 65_536L);
    }

    @Test
    void takesEveryLong() {
        values.add(-5);
        values.add(0);
        values.add(Long.MAX_VALUE, 2);
        assertThat(values.min()).isZero();
        assertThat(values.percentile(0.5)).isZero();
        assertThat(values.percentile(0.9)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void startsAnewWithTheNextValue() {
        values.add(7, 3);
        values.requestReset();
        assertThat(values.count()).isZero();
        values.add(9);
        assertThat(values.count()).isEqualTo(1);
        assertThat(values.min()).isEqualTo(9);
        assertThat(values.percentile(0.5)).isEqualTo(9);
    }
}
