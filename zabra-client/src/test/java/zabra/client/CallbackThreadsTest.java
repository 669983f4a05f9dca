package zabra.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.protocol.OpCode;

/** The order of watchers and stages on real threads, and what they may wait for. */
@Timeout(60)
final class CallbackThreadsTest {
    private FakeServer server;
    private ZabraClient client;

    /** A delete fires the watch before its reply. */
    @BeforeEach
    void connect() throws IOException {
        server =
                new FakeServer(question -> {
                    question.line().socket().setTcpNoDelay(true);
                    if (question.op() == OpCode.DELETE) {
                        question.line().tell(WatchEvent.Type.DELETED, "/a");
                    }
                    question.reply(0, _ -> {});
                });
        server.accept(30_000, 77);
        client = ZabraClient.to(server.address()).connect();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    private void onDelete(Runnable watcher) {
        client.addWatch("/a", WatchMode.PERSISTENT, _ -> watcher.run()).join();
    }

    @Test
    void aWatcherRunsBeforeALaterReply() {
        AtomicInteger events = new AtomicInteger();
        onDelete(events::incrementAndGet);
        for (int i = 1; i <= 1_000; i++) {
            assertThat(client.delete("/a", 0).thenApply(_ -> events.get()).join()).isEqualTo(i);
        }
    }

    @Test
    void aWatcherMayWaitForRepliesInAnyWay() throws Exception {
        CompletableFuture<SessionState> done = new CompletableFuture<>();
        onDelete(() -> {
            client.sync("/").join();
            CompletableFuture.allOf(client.sync("/")).join();
            client.close();
            done.complete(client.state());
        });
        client.delete("/a", 0);
        assertThat(done.get()).isEqualTo(SessionState.CLOSED);
    }

    @Test
    void aWatcherMayNeedTheMonitorOfAThreadThatWaits() throws Exception {
        CountDownLatch ran = new CountDownLatch(1);
        onDelete(() -> {
            synchronized (this) {
                ran.countDown();
            }
        });
        synchronized (this) {
            client.delete("/a", 0).await();
        }
        ran.await();
    }

    @Test
    void aStageMayCloseTheClient() throws Exception {
        CompletableFuture<Void> closed;
        client.sync("/").await();
        // The server cannot answer before the stage is attached.
        synchronized (server.line()) {
            closed = client.sync("/").thenRun(client::close);
        }
        CountDownLatch done = new CountDownLatch(1);
        closed.thenRun(done::countDown);
        done.await();
        assertThat(client.state()).isEqualTo(SessionState.CLOSED);
    }

    @Test
    void smallAndLargeRequestsOfManyThreadsAreAllAnswered() {
        String large = "/" + "x".repeat(100_000);
        AtomicInteger answered = new AtomicInteger();
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (int i = 0; i < 2_000; i++) {
                String path = i % 50 == 0 ? large : "/";
                threads.execute(() -> client.sync(path).thenRun(answered::incrementAndGet).join());
            }
        }
        assertThat(answered).hasValue(2_000);
    }
}
