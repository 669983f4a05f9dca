package zabra.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static zabra.protocol.ErrorCode.NONODE;
import static zabra.protocol.ErrorCode.OK;
import static zabra.protocol.ErrorCode.SYSTEMERROR;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.client.ScriptedDriver.Line;
import zabra.client.recipes.Counter;
import zabra.client.recipes.Grant;
import zabra.client.recipes.Lock;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Stat;

/** The recipes with a server that the test plays. */
final class RecipeRulesTest {
    private static final String TICKET = "lock-0000000000";
    private static final Stat STAT = new Stat(1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 1);

    private final ScriptedDriver driver = new ScriptedDriver(1);
    private final ZabraClient client = ClientSession.connect(ZabraClient.to("a"), driver);
    private final Line line = driver.line().accept();

    /** Gets a free lock, and waits until it asks for a watch on its ticket. */
    private Grant acquire() {
        Reply<Grant> reply = new Lock(client, "/l").acquireAsync();
        grantTicket();
        driver.advance(500);
        return reply.resultNow();
    }

    private void grantTicket() {
        line.answer(OpCode.CREATE2, OK, out -> STAT.write(out.writeString("/l/" + TICKET)));
        line.answer(
                OpCode.GET_CHILDREN2, OK, out -> STAT.write(out.writeInt(1).writeString(TICKET)));
    }

    private static void timeOut(CompletableFuture<?> future) {
        assertThatThrownBy(() -> future.get(0, TimeUnit.SECONDS))
                .isInstanceOf(TimeoutException.class);
    }

    @Test
    void aSuspendEndsTheGrantButNotTheSession() {
        Grant grant = acquire();
        driver.suspendedMillis = 60_000;
        assertThat(grant.isHeld()).isFalse();
        driver.advance(200);
        assertThat(client.state()).isEqualTo(SessionState.CONNECTED);
    }

    @Test
    void aTimeoutAtTheEndOfAChainReleasesTheLock() {
        List<Grant> grants = new ArrayList<>();
        new Lock(client, "/l")
                .acquireAsync()
                .thenApply(grant -> grant)
                .thenAccept(grants::add)
                .cancel(false);
        grantTicket();
        line.answer(OpCode.DELETE, OK);
        assertThat(grants).isEmpty();
    }

    @Test
    void aCancelledStageLeavesTheGrantToAnotherStage() {
        List<String> ran = new ArrayList<>();
        Reply<Grant> reply = new Lock(client, "/l").acquireAsync();
        reply.thenAccept(_ -> ran.add("kept"));
        reply.thenAccept(_ -> ran.add("cancelled")).cancel(false);
        grantTicket();
        assertThat(ran).containsExactly("kept");
        assertThat(reply.resultNow().isHeld()).isTrue();
    }

    @Test
    void aStageThatTimesOutInItsExecutorStillGetsTheGrant() {
        List<Runnable> executor = new ArrayList<>();
        CompletableFuture<Void> stage =
                new Lock(client, "/l").acquireAsync().thenAcceptAsync(Grant::close, executor::add);
        grantTicket();
        stage.completeExceptionally(new TimeoutException());
        executor.forEach(Runnable::run);
        line.answer(OpCode.DELETE, OK);
    }

    @Test
    void aCallerThatPollsRarelyGetsTheLock() throws Exception {
        Reply<Grant> reply = new Lock(client, "/l").acquireAsync();
        timeOut(reply);
        grantTicket();
        line.answer(OpCode.DELETE, OK);
        driver.advance(1_500);
        timeOut(reply);
        grantTicket();
        driver.advance(1_500);
        assertThat(reply.get(0, TimeUnit.SECONDS).isHeld()).isTrue();
    }

    @Test
    void aCallerThatStopsPollingLeavesNoLock() {
        Reply<Grant> reply = new Lock(client, "/l").acquireAsync();
        timeOut(reply);
        driver.advance(100);
        timeOut(reply);
        grantTicket();
        driver.advance(1_000);
        line.answer(OpCode.GET_DATA, OK, out -> STAT.write(out.writeBuffer(new byte[0])));
        line.answer(OpCode.DELETE, OK);
    }

    @Test
    void writesThatWereHeldBackFailWithTheConnection() {
        acquire();
        List<Reply<Stat>> writes =
                Stream.generate(() -> client.set("/a", null, -1)).limit(100).toList();
        line.cut();
        assertThat(writes).allMatch(Reply::isCompletedExceptionally);
        assertThat(((ClientException) writes.getFirst().exceptionNow()).isUncertain()).isTrue();
        assertThat(((ClientException) writes.getLast().exceptionNow()).isUncertain()).isFalse();
    }

    @Test
    void aCallbackThatHangsKeepsALostLockOnlyForASessionTimeout() {
        acquire().onLost(_ -> {});
        driver.backgroundHangs = true;
        line.answer(OpCode.GET_DATA, NONODE);
        driver.advance(ScriptedDriver.TIMEOUT_MILLIS - 500);
        assertThat(line.requests).isEmpty();
        driver.advance(1_000);
        line.answer(OpCode.DELETE, OK);
    }

    @Test
    void aRefusedWatchKeepsTheLockAndARefusedDeleteIsRepeated() {
        Grant grant = acquire();
        line.answer(OpCode.GET_DATA, SYSTEMERROR);
        assertThat(grant.isHeld()).isTrue();
        Reply<Void> released = grant.release();
        while (line.requests.element().type() == OpCode.GET_DATA.code()) {
            line.answer(OpCode.GET_DATA, SYSTEMERROR);
        }
        line.answer(OpCode.DELETE, SYSTEMERROR);
        driver.advance(500);
        line.answer(OpCode.DELETE, OK);
        assertThat(released).isCompleted();
    }

    @Test
    void anAdditionThatIsCancelledDuringItsReadWritesNothing() {
        assertThat(new Counter(client, "/n").add(1).cancel(false)).isTrue();
        line.answer(OpCode.GET_DATA, NONODE);
        assertThat(line.requests).isEmpty();
    }

    @Test
    void anAdditionCannotBeCancelledDuringItsWrite() {
        Reply<Long> sum = new Counter(client, "/n").add(1);
        line.answer(OpCode.GET_DATA, NONODE);
        assertThat(sum.cancel(false)).isFalse();
        line.answer(OpCode.CREATE2, ErrorCode.NODEEXISTS);
        assertThat(sum.cancel(false)).isTrue();
    }

    @Test
    void waitingAdditionsAreLimited() {
        Counter counter = new Counter(client, "/n");
        for (int i = 0; i < 100_000; i++) {
            assertThat(counter.add(1).isDone()).isFalse();
        }
        assertThat(((ClientException) counter.add(1).exceptionNow()).code())
                .isEqualTo(ErrorCode.THROTTLEDOP);
    }

    @Test
    void aChainThatStartsAfterTheGrantRunsDespiteItsTimeout() {
        List<Runnable> executor = new ArrayList<>();
        Reply<Grant> reply = new Lock(client, "/l").acquireAsync();
        grantTicket();
        reply.thenApplyAsync(grant -> grant, executor::add)
                .thenAccept(Grant::close)
                .completeExceptionally(new TimeoutException());
        executor.forEach(Runnable::run);
        assertThat(reply.resultNow().isHeld()).isFalse();
    }

    @Test
    void aRunnableThatTimesOutInItsExecutorStillRuns() {
        List<Runnable> executor = new ArrayList<>();
        Reply<Grant> reply = new Lock(client, "/l").acquireAsync();
        CompletableFuture<Void> stage =
                reply.thenRunAsync(() -> reply.join().close(), executor::add);
        grantTicket();
        stage.completeExceptionally(new TimeoutException());
        executor.forEach(Runnable::run);
        assertThat(reply.resultNow().isHeld()).isFalse();
    }

    @Test
    void aWaiterThatLeavesBehindABacklogDoesNotRemoveTheHoldersWatch() {
        Lock lock = new Lock(client, "/l");
        lock.acquireAsync();
        grantTicket();
        Reply<Grant> waiter = lock.acquireAsync();
        String second = "lock-0000000001";
        line.answer(OpCode.CREATE2, OK, out -> STAT.write(out.writeString("/l/" + second)));
        line.answer(
                OpCode.GET_CHILDREN2,
                OK,
                out -> STAT.write(out.writeInt(2).writeString(TICKET).writeString(second)));
        line.answer(OpCode.GET_DATA, OK, out -> STAT.write(out.writeBuffer(new byte[0])));
        waiter.cancel(false);
        for (int i = 0; i < 100; i++) {
            client.delete("/a", -1);
        }
        line.answer(OpCode.DELETE, OK);
        driver.advance(200);
        List<OpCode> order = new ArrayList<>();
        while (!line.requests.isEmpty()) {
            order.add(OpCode.of(line.requests.element().type()));
            line.answer(order.getLast(), OK, out -> STAT.write(out.writeBuffer(new byte[0])));
        }
        assertThat(order).containsSubsequence(OpCode.REMOVE_WATCHES, OpCode.GET_DATA);
    }

    @Test
    void aWaitThroughAllOfAfterATimeoutGetsTheLock() {
        Reply<Grant> reply = new Lock(client, "/l").acquireAsync();
        timeOut(reply);
        grantTicket();
        line.answer(OpCode.DELETE, OK);
        driver.advance(1_000);
        CompletableFuture<Void> all = CompletableFuture.allOf(reply);
        driver.advance(500);
        grantTicket();
        assertThat(all).isCompleted();
    }
}
