package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StartGarbageTest {
    private static final int NEVER = -1;

    /** The server ends after an hour. The other times are seconds since its start. */
    private static final class Server implements StartGarbage.Server {
        int now;
        int requestsUntil;
        int sessionsUntil;
        int collectsEvery = Integer.MAX_VALUE;
        long usedBytes = 45 << 20;
        boolean shortOfCpu;
        int probes;

        @Override
        public boolean runsAfter(int seconds) {
            now += seconds;
            return now < 3600;
        }

        @Override
        public long usedBytes() {
            return usedBytes;
        }

        @Override
        public long collections() {
            return now / collectsEvery;
        }

        @Override
        public long activity() {
            return Math.min(now, requestsUntil);
        }

        @Override
        public boolean hasSessions() {
            return now < sessionsUntil;
        }

        @Override
        public boolean isShortOfCpu() {
            probes++;
            return shortOfCpu;
        }
    }

    private final Server server = new Server();

    private int collectedAt() {
        return StartGarbage.awaitMoment(server) ? server.now : NEVER;
    }

    @Test
    void anIdleServerCollectsAlsoWithConnectedClients() {
        server.sessionsUntil = 3600;
        server.collectsEvery = 5;
        assertThat(collectedAt()).isEqualTo(7);
    }

    @Test
    void theCollectionWaitsForASecondWithoutRequests() {
        server.requestsUntil = 100;
        assertThat(collectedAt()).isEqualTo(101);
    }

    @Test
    void aServerThatIsShortOfCpuWaitsUntilNoSessionIsLeft() {
        server.shortOfCpu = true;
        server.sessionsUntil = 500;
        assertThat(collectedAt()).isEqualTo(500);
        assertThat(server.probes).isOne();
    }

    @Test
    void aServerThatCollectsByItselfGetsNoFullCollection() {
        server.requestsUntil = 100;
        server.collectsEvery = 20;
        assertThat(collectedAt()).isEqualTo(NEVER);
        assertThat(server.now).isEqualTo(40);
    }

    @Test
    void aLargeServerGetsNone() {
        server.usedBytes = 65 << 20;
        assertThat(collectedAt()).isEqualTo(NEVER);
    }

    @Test
    void theWaitEndsWithTheServer() {
        server.requestsUntil = Integer.MAX_VALUE;
        assertThat(collectedAt()).isEqualTo(NEVER);
    }
}
