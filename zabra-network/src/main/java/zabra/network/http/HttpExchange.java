package zabra.network.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.threads.Workers;
import zabra.network.tls.ServerTls;
import zabra.network.tls.ShownCertificate;
import zabra.tree.acl.ClientCertificate;

/**
 * One request and its answer, and then the end of the connection. A body is read where a page takes
 * one, and as the page asks for it. What cannot be understood costs the connection, with 400 where
 * there is still somebody to tell.
 */
final class HttpExchange extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);
    private static final int PIECE_BYTES = 64 << 10;
    private static final String READING = "GET, HEAD";

    private final Map<String, HttpPage> pages;
    private final Workers workers;
    private final IdleTimeout timeout;
    private final boolean secure;
    private final Optional<ShownCertificate> certificate;
    private boolean answering;

    /** Null where none is taken. */
    private HttpBody body;

    private boolean bodyEnded;

    /** Whether the answer is written to the socket. */
    private boolean answered;

    /**
     * @param pages by path; one whose path ends with a slash has all that is right below it
     * @param secure whether the connection is by TLS
     * @param certificate of who connected
     */
    HttpExchange(
            Map<String, HttpPage> pages,
            Workers workers,
            IdleTimeout timeout,
            boolean secure,
            Optional<ShownCertificate> certificate) {
        this.pages = pages;
        this.workers = workers;
        this.timeout = timeout;
        this.secure = secure;
        this.certificate = certificate;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        try {
            if (!answering && message instanceof HttpRequest request) {
                answering = true;
                // A body comes when it is asked for; whatever else follows means nothing.
                ctx.channel().config().setAutoRead(false);
                handle(ctx, request);
            }
            if (message instanceof HttpContent content && body != null && !bodyEnded) {
                take(ctx, content);
            }
            if (hasWholeRequest()) {
                ServerTls.ignoreInput(ctx.channel());
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private boolean hasWholeRequest() {
        return answering && (body == null || bodyEnded);
    }

    /** A client that ends its input after a whole request still gets the answer. */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent && !hasWholeRequest()) {
            ctx.close();
        }
    }

    private void take(ChannelHandlerContext ctx, HttpContent content) {
        timeout.extend();
        bodyEnded = content instanceof LastHttpContent;
        if (answered) {
            if (bodyEnded) {
                ctx.close();
            }
            return;
        }
        if (content.decoderResult().isFailure()) {
            body.abort();
            return;
        }
        body.add(content.content().retain());
        if (bodyEnded) {
            body.end();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (body != null) {
            body.abort();
        }
        ctx.fireChannelInactive();
    }

    private void handle(ChannelHandlerContext ctx, HttpRequest request) {
        boolean options = request.method().equals(HttpMethod.OPTIONS);
        boolean head = request.method().equals(HttpMethod.HEAD);
        if (request.decoderResult().cause() instanceof TooLongHttpHeaderException) {
            send(
                    ctx,
                    HttpAnswer.of(
                            431, "The headers are too long. Delete the cookies of this host.\n"),
                    false,
                    "");
            return;
        }
        if (request.decoderResult().isFailure()) {
            send(ctx, HttpAnswer.of(400, "This is not an HTTP request.\n"), false, "");
            return;
        }
        String target = request.uri().replaceFirst("(?i)^https?://[^/?]*", "");
        QueryStringDecoder uri = new QueryStringDecoder(target);
        if (!isDecodable(uri)) {
            send(ctx, HttpAnswer.of(400, "The URL has an invalid escape.\n"), head, "");
            return;
        }
        HttpPage page = find(target);
        boolean posts = page != null && page.takesPost();
        boolean post = posts && request.method().equals(HttpMethod.POST);
        String allowed = posts ? READING + ", POST" : READING;
        if (options && posts) {
            // OPTIONS runs no command. Other pages answer it like GET, for load balancers.
            send(ctx, HttpAnswer.ok(""), false, allowed);
        } else if (!post && !head && !options && !request.method().equals(HttpMethod.GET)) {
            String text = "Only " + allowed.replace(", ", " and ") + " are answered.\n";
            send(ctx, HttpAnswer.of(405, text), head, allowed);
        } else if (page == null) {
            send(ctx, HttpAnswer.of(404, "There is no such page.\n"), head, "");
        } else {
            if (post) {
                body = new HttpBody(asking(ctx.channel(), HttpUtil.is100ContinueExpected(request)));
            }
            HttpCall call = call(ctx, request, uri);
            if (!workers.offer(() -> send(ctx, answerOf(page, call), head, ""))) {
                ctx.close();
            }
        }
    }

    /** Who waits for a word before it sends the body gets it when the body is wanted. */
    private static Runnable asking(Channel channel, boolean wordWanted) {
        return new Runnable() {
            private boolean due = wordWanted;

            @Override
            public void run() {
                if (due) {
                    due = false;
                    channel.writeAndFlush(
                            new DefaultFullHttpResponse(
                                    HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
                }
                channel.read();
            }
        };
    }

    private static boolean isDecodable(QueryStringDecoder uri) {
        try {
            uri.path();
            uri.parameters();
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private HttpPage find(String uri) {
        int query = uri.indexOf('?');
        String path = query < 0 ? uri : uri.substring(0, query);
        HttpPage page = pages.get(path);
        return page != null ? page : pages.get(path.substring(0, path.lastIndexOf('/') + 1));
    }

    private HttpCall call(ChannelHandlerContext ctx, HttpRequest request, QueryStringDecoder uri) {
        Map<String, String> parameters = new HashMap<>();
        uri.parameters().forEach((name, values) -> parameters.put(name, values.getFirst()));
        Map<String, String> headers = new HashMap<>();
        request.headers()
                .forEach(header ->
                        headers.merge(
                                header.getKey().toLowerCase(Locale.ROOT),
                                header.getValue(),
                                (first, next) -> first + ", " + next));
        InetSocketAddress remote = (InetSocketAddress) ctx.channel().remoteAddress();
        return new HttpCall(
                request.method().name(),
                uri.path(),
                parameters,
                headers,
                remote.getAddress().getHostAddress(),
                secure,
                certificate
                        .filter(ShownCertificate::isTrusted)
                        .map(shown -> ClientCertificate.of(shown.certificate())),
                body == null ? InputStream.nullInputStream() : body);
    }

    private static HttpAnswer answerOf(HttpPage page, HttpCall call) {
        try {
            return page.answer(call);
        } catch (RuntimeException e) {
            LOG.error("The page {} failed", call.path(), e);
            return HttpAnswer.of(500, "This page failed. The server's log says why.\n");
        }
    }

    /**
     * @param allowed methods, where another was used; else empty
     */
    private void send(ChannelHandlerContext ctx, HttpAnswer answer, boolean head, String allowed) {
        try {
            ChannelFuture sent =
                    answer.file().isPresent()
                            ? sendFile(ctx, answer, answer.file().get(), head)
                            : sendText(ctx, answer, head, allowed);
            sent.addListener(_ -> ctx.executor().execute(() -> end(ctx)));
        } catch (IOException e) {
            LOG.warn("{} cannot be sent: {}", answer.file().get(), e.toString());
            ctx.close();
        }
    }

    /** What is still on its way is taken: else the sender may never see the answer. */
    private void end(ChannelHandlerContext ctx) {
        answered = true;
        if (body != null) {
            body.close();
        }
        if (body == null || bodyEnded) {
            ctx.close();
        } else {
            ctx.channel().config().setAutoRead(true);
        }
    }

    private ChannelFuture sendText(
            ChannelHandlerContext ctx, HttpAnswer answer, boolean head, String allowed) {
        byte[] bytes = answer.text().getBytes(StandardCharsets.UTF_8);
        DefaultFullHttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        HttpResponseStatus.valueOf(answer.status()),
                        head ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(bytes));
        headersTo(response, answer, bytes.length);
        if (!allowed.isEmpty()) {
            response.headers().set(HttpHeaderNames.ALLOW, allowed);
        }
        return ctx.writeAndFlush(response);
    }

    private ChannelFuture sendFile(
            ChannelHandlerContext ctx, HttpAnswer answer, Path file, boolean head)
            throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            DefaultHttpResponse response =
                    new DefaultHttpResponse(
                            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(answer.status()));
            headersTo(response, answer, Files.size(file));
            ctx.write(response);
            byte[] piece = head ? new byte[0] : in.readNBytes(PIECE_BYTES);
            while (piece.length > 0) {
                ctx.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(piece)))
                        .awaitUninterruptibly();
                if (!ctx.channel().isActive()) {
                    throw new IOException("the connection broke");
                }
                timeout.extend();
                piece = in.readNBytes(PIECE_BYTES);
            }
            return ctx.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
        }
    }

    private static void headersTo(HttpResponse response, HttpAnswer answer, long length) {
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, answer.contentType())
                .set(HttpHeaderNames.CONTENT_LENGTH, length)
                .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        answer.headers().forEach((name, value) -> response.headers().set(name, value));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        LOG.debug("An HTTP connection failed", cause);
        ctx.close();
    }
}
