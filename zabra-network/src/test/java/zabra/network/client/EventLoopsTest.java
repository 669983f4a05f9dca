package zabra.network.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class EventLoopsTest {
    @Test
    void leavesACoreForTheThreadsThatOrderAndLogWrites() {
        assertThat(EventLoops.count(0, 2, 1L << 30)).isEqualTo(1);
        assertThat(EventLoops.count(0, 8, 1L << 30)).isEqualTo(7);
    }

    @Test
    void isOneAtLeast() {
        assertThat(EventLoops.count(0, 1, 1L << 30)).isEqualTo(1);
    }

    @Test
    void isWhatIsConfigured() {
        assertThat(EventLoops.count(5, 2, 1L << 30)).isEqualTo(5);
    }

    @Test
    void theHeapBoundsOnlyTheDefault() {
        assertThat(EventLoops.count(0, 96, 614L << 20)).isEqualTo(4);
        assertThat(EventLoops.count(0, 64, 32L << 20)).isEqualTo(1);
        assertThat(EventLoops.count(16, 64, 32L << 20)).isEqualTo(16);
    }
}
