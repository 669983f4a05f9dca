package zabra.consensus.zab.handover;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DiskLagTest {
    private static final long TIMEOUT = 1_000;

    private final FakeServer server = new FakeServer();
    private final DiskLag disk = new DiskLag(server, server::now, TIMEOUT);

    @BeforeEach
    void start() {
        server.now = 70_000;
    }

    /** The quorum commits transactions, and each is on this disk that much later. */
    private void lag(int times, long millis) {
        for (int i = 0; i < times; i++) {
            server.delivered++;
            disk.committed();
            server.now += millis;
            server.durable++;
            disk.durable();
        }
    }

    @Test
    void aDiskHangsAfterSixTimeouts() {
        server.delivered += 2;
        disk.committed();
        server.now += 6 * TIMEOUT - 1;
        server.durable++;
        disk.durable();
        assertThat(disk.isTooSlow()).isFalse();
        server.now++;
        assertThat(disk.isTooSlow()).isTrue();
        assertThat(disk.describe()).contains("6000 ms behind");
    }

    @ParameterizedTest
    @CsvSource({
        "11, 1000, true",
        "10, 1000, false",
        "4, 5000, true",
        "3, 5000, false",
        "30, 501, true",
        "30, 500, false"
    })
    void aDiskIsSlowAfterFourLateWritesAndTenTimeouts(int writes, long millis, boolean slow) {
        lag(writes, millis);
        assertThat(disk.isTooSlow()).isEqualTo(slow);
    }

    @Test
    void onePromptWriteBeginsTheCountAnew() {
        lag(10, TIMEOUT);
        assertThat(disk.catchUpMillis(0)).isEqualTo(8 * TIMEOUT);
        lag(1, 10);
        assertThat(disk.catchUpMillis(0)).isZero();
        lag(10, TIMEOUT);
        assertThat(disk.isTooSlow()).isFalse();
    }

    @Test
    void withoutAFailoverTimeoutNoDiskIsTooSlow() {
        DiskLag unwatched = new DiskLag(server, server::now, 0);
        for (int i = 0; i < 5; i++) {
            server.delivered++;
            unwatched.committed();
            server.now += 60_000;
            assertThat(unwatched.isHanging()).isFalse();
            server.durable++;
            unwatched.durable();
        }
        assertThat(unwatched.isTooSlow()).isFalse();
    }

    @Test
    void aDiskThatHasAllOfAFollowerIsNotBehindIt() {
        disk.behindFollowerMillis(server.durable);
        server.now += TIMEOUT;
        assertThat(disk.behindFollowerMillis(server.durable)).isZero();
    }
}
