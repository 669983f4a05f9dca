package zabra.server.serving.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RebalancePolicyTest {
    private final RebalancePolicy spread = new RebalancePolicy();

    private int dueAfter(long millis, int own, int all) {
        return spread.due(millis, true, own, all, 3, false);
    }

    @Test
    void fewMoveAtATimeUntilTheShareIsNearlyReached() {
        assertThat(dueAfter(0, 3000, 3000)).isZero();
        assertThat(dueAfter(59_999, 3000, 3000)).isZero();
        assertThat(dueAfter(60_000, 3000, 3000)).isEqualTo(30);
        assertThat(dueAfter(61_000, 1525, 3000)).isEqualTo(5);
        assertThat(dueAfter(62_000, 1520, 3000)).isZero();
        assertThat(dueAfter(63_000, 10, 3000)).isZero();
    }

    @Test
    void nobodyMovesWhileServersMayBeMissing() {
        dueAfter(0, 3000, 3000);
        assertThat(spread.due(70_000, false, 3000, 3000, 3, false)).isZero();
        assertThat(dueAfter(80_000, 3000, 3000)).isZero();
        assertThat(dueAfter(140_000, 3000, 3000)).isPositive();
        assertThat(spread.due(140_000, true, 3000, 3000, 1, false)).isZero();
    }

    @Test
    void anOperatorNeedsNotWaitAndGetsTheWholeShare() {
        assertThat(spread.due(0, true, 3000, 3000, 3, true)).isEqualTo(30);
        assertThat(spread.due(1, true, 1011, 3000, 3, true)).isEqualTo(10);
        assertThat(spread.due(2, true, 1001, 3000, 3, true)).isZero();
        assertThat(spread.due(3, false, 3000, 3000, 3, true)).isZero();
    }

    @Test
    void aClientThatComesBackStays() {
        assertThat(spread.move(7, 0)).isTrue();
        assertThat(spread.move(7, 599_999)).isFalse();
        assertThat(spread.move(7, 600_000)).isTrue();
    }
}
