package zabra.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.network.threads.Workers;

@Timeout(60)
class HttpExchangeTest {
    private final EmbeddedChannel channel =
            new EmbeddedChannel() {
                @Override
                protected SocketAddress remoteAddress0() {
                    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
                }
            };

    private void serve(HttpPage page, DefaultHttpRequest request) {
        channel.pipeline()
                .addLast(
                        new HttpExchange(
                                Map.of("/a", page),
                                new Workers("page", 0, 1),
                                new IdleTimeout(channel, 60_000),
                                false,
                                Optional.empty()))
                .fireChannelRead(request);
    }

    /** Some proxies add a line of their own to the X-Forwarded-For that a client sent. */
    @Test
    void aRepeatedHeaderIsOneList() throws Exception {
        DefaultHttpRequest request =
                new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/a");
        request.headers().add("X-Forwarded-For", "a").add("x-forwarded-for", "b");
        CompletableFuture<HttpCall> seen = new CompletableFuture<>();
        serve(
                call -> {
                    seen.complete(call);
                    return HttpAnswer.of(200, "");
                },
                request);
        assertThat(seen.get().header("X-Forwarded-For")).contains("a, b");
    }

    @Test
    void theEndOfTheBodyDoesNotCloseBeforeTheAnswerIsWritten() throws Exception {
        CompletableFuture<Thread> writer = new CompletableFuture<>();
        CompletableFuture<ChannelPromise> write = new CompletableFuture<>();
        channel.pipeline()
                .addLast(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void write(
                                    ChannelHandlerContext ctx,
                                    Object answer,
                                    ChannelPromise promise) {
                                write.complete(promise);
                                writer.complete(Thread.currentThread());
                            }
                        });
        HttpPage refusing =
                new HttpPage() {
                    @Override
                    public HttpAnswer answer(HttpCall call) {
                        return HttpAnswer.of(401, "no");
                    }

                    @Override
                    public boolean takesPost() {
                        return true;
                    }
                };
        serve(refusing, new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/a"));
        writer.get().join();
        channel.writeInbound(LastHttpContent.EMPTY_LAST_CONTENT);
        assertThat(channel.isOpen()).isTrue();

        write.get().setSuccess();
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isFalse();
    }
}
