package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.replica.Replica;
import zabra.server.run.Fatal;
import zabra.server.run.JournalThread;
import zabra.server.run.ReplicaThread;

/**
 * The replica thread and the log thread really sleep and are woken, which Lincheck cannot check.
 * Each round waits for the one before, so a lost wake-up stops the test.
 */
final class WakeUpsTest {
    private static final int ROUNDS = Integer.getInteger("wakeups.rounds", 300);

    private final Fatal fatal = new Fatal();

    @Test
    void theReplicaThreadMissesNoMessage() throws InterruptedException {
        FrozenServer server = new FrozenServer();
        Replica replica = server.peer.replica();
        replica.work();
        // The next tick is then a day away, and cannot make up for a lost wake-up.
        server.millis -= TimeUnit.DAYS.toMillis(1);
        ReplicaThread thread = new ReplicaThread(replica, fatal);
        thread.start();
        Phaser handled = new Phaser(2);
        ReplicaMessage message = new ReplicaMessage.Task(handled::arrive);

        CompletableFuture<Void> helper =
                CompletableFuture.runAsync(() ->
                        repeat(
                                handled,
                                () -> {
                                    replica.enqueue(message);
                                    replica.help();
                                }));
        repeat(handled, () -> replica.submit(message));
        helper.join();
        thread.stop();

        assertThat(fatal.isEnding()).isFalse();
    }

    @Test
    void theLogThreadMissesNoBatch() throws InterruptedException {
        JournalThread journal = MemoryLog.thread(fatal);
        Phaser durable = new Phaser(1);
        journal.start(_ -> durable.arrive(), (_, _) -> {});

        repeat(durable, () -> MemoryLog.flush(journal.writer(), durable.getPhase() + 1L));

        assertThat(journal.stop()).isTrue();
        assertThat(fatal.isEnding()).isFalse();
    }

    private static void repeat(Phaser done, Runnable send) {
        for (int round = 0; round < ROUNDS; round++) {
            send.run();
            try {
                done.awaitAdvanceInterruptibly(round, 1, TimeUnit.MINUTES);
            } catch (InterruptedException | TimeoutException e) {
                throw new AssertionError("round " + round + " did not end", e);
            }
        }
    }
}
