package zabra.server.administration.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import zabra.peer.network.MemberCalls;

/** Server 1 knows server 2 as a member. Server 3 is only announced. */
final class MemberRequestsTest implements MemberCalls {
    private final List<Long> called = new ArrayList<>();
    private final CompletableFuture<Handler> handler = new CompletableFuture<>();

    @Override
    public void call(long sid, byte[] call, int timeoutMillis, Outcome outcome) {
        called.add(sid);
        outcome.failed("no answer");
    }

    @Override
    public void answerWith(Handler next) {
        handler.complete(next);
    }

    @Override
    public boolean isMember(long sid) {
        return sid <= 2;
    }

    private String answerTo(long sid) {
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        handler.join()
                .handle(("run " + sid + " " + new UUID(0, 0)).getBytes(UTF_8), reply::complete);
        return new String(reply.join(), UTF_8);
    }

    @Test
    void onlyAMemberIsAskedForItsRequest() {
        var _ = new MemberRequests(1, this);

        assertThat(answerTo(2)).contains("cannot call back");
        assertThat(answerTo(3)).contains("does not know server 3 as a member");
        assertThat(called).containsExactly(2L);
    }
}
