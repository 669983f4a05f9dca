package zabra.client;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.protocol.ErrorCode.OK;

import org.junit.jupiter.api.Test;
import zabra.client.ScriptedDriver.Line;
import zabra.client.recipes.Counter;
import zabra.client.recipes.Semaphore;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Stat;

/** Calls that take several requests do not continue in the next session. */
final class ReplacedSessionTest {
    private static final Stat STAT = new Stat(1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 1);

    private final ScriptedDriver driver = new ScriptedDriver(1);
    private final ZabraClient client =
            ClientSession.connect(ZabraClient.to("a").autoRecover(true), driver);
    private final Line line = driver.line().accept();

    private Line replaceSession() {
        line.cut();
        driver.line().frame(new ConnectResponse(0, 0, 0, new byte[16], true, false)::write);
        return driver.line().accept();
    }

    private static void list(Line server, String child) {
        server.answer(
                OpCode.GET_CHILDREN2, OK, out -> STAT.write(out.writeInt(1).writeString(child)));
    }

    private void assertStopped(Reply<?> reply) {
        assertThat(driver.line().requests).isEmpty();
        assertThat(((ClientException) reply.exceptionNow()).code())
                .isEqualTo(ErrorCode.SESSIONEXPIRED);
    }

    @Test
    void deleteAllLeavesWhatTheNextHolderHasCreated() {
        Reply<?> deleted = client.deleteAll("/a");
        line.answer(OpCode.DELETE, ErrorCode.NOTEMPTY);
        list(replaceSession(), "new");
        assertStopped(deleted);

        Reply<?> later = client.deleteAll("/a");
        driver.line().answer(OpCode.DELETE, OK);
        assertThat(later).isCompleted();
    }

    @Test
    void anAdditionThatWaitsBehindAnotherFails() {
        Counter counter = new Counter(client, "/n");
        counter.add(1);
        Reply<?> second = counter.add(1);
        replaceSession();
        assertStopped(second);
    }

    @Test
    void aWaitForAPermitFails() {
        Reply<?> permit = new Semaphore(client, "/s", 2).permit().acquireAsync();
        String turn = "lock-0000000000";
        line.answer(OpCode.CREATE2, OK, out -> STAT.write(out.writeString("/s/locks/" + turn)));
        list(line, turn);
        replaceSession();
        assertStopped(permit);
    }
}
