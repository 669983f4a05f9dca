package zabra.client;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.protocol.ErrorCode.NONODE;
import static zabra.protocol.ErrorCode.OK;
import static zabra.protocol.ErrorCode.SYSTEMERROR;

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
        line.answer(OpCode.CREATE2, OK, out -> STAT.write(out.writeString("/l/" + TICKET)));
        line.answer(
                OpCode.GET_CHILDREN2, OK, out -> STAT.write(out.writeInt(1).writeString(TICKET)));
        driver.advance(500);
        return reply.resultNow();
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
}
