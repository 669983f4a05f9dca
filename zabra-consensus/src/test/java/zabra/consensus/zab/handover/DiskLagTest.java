package zabra.consensus.zab.handover;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DiskLagTest {
    private static final long TIMEOUT = 1_000;

    private final FakeServer server = new FakeServer();
    private final DiskLag disk = new DiskLag(server, server::now, () -> TIMEOUT);

    @BeforeEach
    void start() {
        server.now = 70_000;
    }

    @Test
    void aDiskHangsAfterSixTimeouts() {
        server.delivered += 2;
        disk.committed();
        server.now += 6 * TIMEOUT - 1;
        server.durable++;
        disk.durable();
        assertThat(disk.isHanging()).isFalse();
        server.now++;
        assertThat(disk.isHanging()).isTrue();
        assertThat(disk.describe()).contains("6000 ms behind");
    }

    @Test
    void aDiskIsLateOnlyWhileACommitHasWaitedForTwoTimeouts() {
        server.delivered++;
        disk.committed();
        server.now += 2 * TIMEOUT - 1;
        assertThat(disk.isLate()).isFalse();
        server.now++;
        assertThat(disk.isLate()).isTrue();
        server.durable++;
        disk.durable();
        assertThat(disk.isLate()).isFalse();
    }

    @Test
    void withoutAFailoverTimeoutNoDiskHangs() {
        DiskLag unwatched = new DiskLag(server, server::now, () -> 0);
        for (int i = 0; i < 5; i++) {
            server.delivered++;
            unwatched.committed();
            server.now += 60_000;
            assertThat(unwatched.isHanging()).isFalse();
            server.durable++;
            unwatched.durable();
        }
    }

    @Test
    void aDiskThatHasAllOfAFollowerIsNotBehindIt() {
        disk.behindFollowerMillis(server.durable);
        server.now += TIMEOUT;
        assertThat(disk.behindFollowerMillis(server.durable)).isZero();
    }
}
