package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StartGarbageTest {
    @Test
    void aBusyOrLargeServerGetsNoFullCollection() {
        assertThat(StartGarbage.isSmallAndQuiet(45 << 20, 1)).isTrue();
        assertThat(StartGarbage.isSmallAndQuiet(45 << 20, 2)).isFalse();
        assertThat(StartGarbage.isSmallAndQuiet(65 << 20, 0)).isFalse();
    }
}
