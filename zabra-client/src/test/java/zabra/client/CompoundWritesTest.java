package zabra.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Stat;

final class CompoundWritesTest {
    private static final Stat STAT = new Stat(1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 1);

    private final ScriptedDriver driver = new ScriptedDriver(1);
    private final ZabraClient client = ClientSession.connect(ZabraClient.to("a"), driver);
    private final ScriptedDriver.Line line = driver.line().accept();

    @Test
    void aLaterValueIsWrittenAfterAnEarlierOne() {
        client.createOrSet("/a", new byte[] {1});
        Reply<Stat> later = client.createOrSet("/a", new byte[] {2});
        line.answer(OpCode.SET_DATA, ErrorCode.NONODE);
        line.answer(OpCode.CREATE2, ErrorCode.NOAUTH);
        line.answer(OpCode.SET_DATA, ErrorCode.OK, STAT::write);
        assertThat(later).isCompleted();
    }

    @Test
    void waitingValuesAreLimitedAndFailWithTheClient() {
        List<Reply<Stat>> calls =
                Stream.generate(() -> client.createOrSet("/a", new byte[4096]))
                        .limit(5_000)
                        .toList();
        assertThat(((ClientException) calls.getLast().exceptionNow()).code())
                .isEqualTo(ErrorCode.THROTTLEDOP);
        line.cut();
        driver.advance(120_000);
        assertThat(calls).allMatch(Reply::isCompletedExceptionally);
    }

    @Test
    void noParentIsCreatedThatCouldHaveNoChildren() {
        Reply<?> created =
                client.createWithParents("/a/b", null, CreateMode.PERSISTENT, Acl.READABLE);
        line.answer(OpCode.CREATE2, ErrorCode.NONODE);
        assertThat(line.requests).isEmpty();
        assertThat(created.exceptionNow()).hasMessageContaining("create the parent first");
    }
}
