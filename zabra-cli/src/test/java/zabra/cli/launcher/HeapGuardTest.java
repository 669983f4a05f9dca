package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class HeapGuardTest {
    private final HeapGuard guard = new HeapGuard();

    private boolean isFull(int percent, boolean whole) {
        return guard.isFull(percent << 20, 100 << 20, whole, () -> 0);
    }

    @Test
    void isFullFrom92PercentAfterAFullCollectionUntilBelow88() {
        assertThat(isFull(99, false)).isFalse();
        assertThat(isFull(91, true)).isFalse();
        assertThat(isFull(92, true)).isTrue();
        assertThat(isFull(99, true)).isTrue();
        assertThat(isFull(88, true)).isTrue();
        assertThat(isFull(87, true)).isFalse();
        assertThat(isFull(91, true)).isFalse();
    }
}
