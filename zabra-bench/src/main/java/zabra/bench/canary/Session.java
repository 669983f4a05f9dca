package zabra.bench.canary;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import zabra.bench.canary.Answer.Content;
import zabra.bench.canary.Probe.Action;
import zabra.client.Children;
import zabra.client.ClientException;
import zabra.client.ClientSession;
import zabra.client.CreateMode;
import zabra.client.Created;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.client.session.Address;
import zabra.client.session.Request;
import zabra.client.session.SessionEvents;
import zabra.client.session.SessionMachine;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Stat;

/** Sends probes through one client, and turns its replies into answers. It repeats nothing. */
final class Session {
    private final Host host;
    private final ZabraClient client;
    private final ClientSession inner;
    private final AtomicLong notified = new AtomicLong();
    private volatile ErrorCode closeCode = ErrorCode.CONNECTIONLOSS;
    private long misplacedReplies;

    Session(Host host, ZabraClient client) {
        this.host = host;
        this.client = client;
        inner = ClientSession.of(client);
    }

    /**
     * {@code done} gets the answers and the latency of the first one, on a thread of the client.
     */
    void send(List<Probe> probes, BiConsumer<List<Answer>, Long> done) {
        long sentMicros = host.nowMicros();
        CompletableFuture<Answer> first = send(probes.getFirst());
        CompletableFuture<Long> latency = first.thenApply(_ -> host.nowMicros() - sentMicros);
        CompletableFuture<List<Answer>> all = first.thenApply(List::of);
        for (Probe probe : probes.subList(1, probes.size())) {
            all = all.thenCombine(send(probe), Session::append);
        }
        var _ = all.thenAcceptBoth(latency, done);
    }

    private static List<Answer> append(List<Answer> earlier, Answer next) {
        return Stream.concat(earlier.stream(), Stream.of(next)).toList();
    }

    private CompletableFuture<Answer> send(Probe probe) {
        String path = probe.path();
        CompletableFuture<?> reply =
                switch (probe.action()) {
                    case CREATE -> client.create(path, new byte[0]);
                    case SET, BARRIER ->
                            client.set(path, probe.data().getBytes(UTF_8), ZabraClient.ANY_VERSION);
                    case GET ->
                            client.get(
                                    path,
                                    _ -> notified.accumulateAndGet(probe.serial(), Math::max));
                    case SYNC -> client.sync(path);
                    case MEMBERS -> client.get(path);
                    case EXISTS, SIBLING -> client.exists(path);
                    case LIST, SIBLINGS -> client.children(path);
                    case TAKE ->
                            client.create(
                                    path, new byte[0], CreateMode.EPHEMERAL_SEQUENTIAL, Acl.OPEN);
                    case RELEASE -> client.delete(path, ZabraClient.ANY_VERSION);
                    case CLOSE -> throw new IllegalArgumentException("no round closes a session");
                };
        return reply.handle(
                (value, failure) -> answer(probe, code(value, failure), content(probe, value)));
    }

    private static ErrorCode code(@Nullable Object value, @Nullable Throwable failure) {
        if (failure == null) {
            return Optional.empty().equals(value) ? ErrorCode.NONODE : ErrorCode.OK;
        }
        return failure instanceof ClientException refusal
                ? refusal.code()
                : ErrorCode.CONNECTIONLOSS;
    }

    private static Content content(Probe probe, @Nullable Object value) {
        return switch (value) {
            case Stat stat -> new Content(probe.data(), stat, List.of());
            case Optional<?> stat -> content(probe, stat.orElse(null));
            case Znode(byte[] data, Stat stat) ->
                    new Content(data == null ? "" : new String(data, UTF_8), stat, List.of());
            case Children(List<String> names, Stat stat) -> new Content("", stat, names);
            case Created(String path, Stat stat) ->
                    new Content("", stat, List.of(Paths.name(path)));
            case null, default -> Content.NONE;
        };
    }

    private Answer answer(Probe probe, ErrorCode code, Content content) {
        Address server = inner.machine().server();
        Answer.Origin origin =
                new Answer.Origin(
                        host.wallMillis(), server == null ? "" : server.name(), client.sessionId());
        return new Answer(probe, origin, code, content, notified.get());
    }

    /** How the session has ended. Call it when the client's state is final. */
    Answer end() {
        return answer(new Probe(Action.CLOSE, 0, "", ""), closeCode, Content.NONE);
    }

    /** Like {@link ZabraClient#closeAsync}, which does not tell whether the server has replied. */
    void close() {
        inner.driver().execute(() -> inner.machine().submit(new Close()));
    }

    /** Ends the client without a word, as a crash does. */
    void abandon() {
        inner.driver()
                .execute(
                        () -> inner.machine().end(SessionEvents.End.CLOSED, SessionMachine.CLOSED));
    }

    /** Whether a reply has come out of order since the last call. */
    boolean takeMisplacedReply() {
        long before = misplacedReplies;
        misplacedReplies = inner.machine().misplacedReplies();
        return misplacedReplies > before;
    }

    long id() {
        return client.sessionId();
    }

    int timeoutMillis() {
        return client.timeoutMillis();
    }

    /** Why the client has no connection. It completes on a thread of the client. */
    CompletableFuture<String> connectProblems() {
        CompletableFuture<String> problems = new CompletableFuture<>();
        inner.driver().execute(() -> problems.complete(inner.machine().connectProblems()));
        return problems;
    }

    private final class Close extends Request {
        Close() {
            super(OpCode.CLOSE_SESSION, _ -> {});
        }

        @Override
        protected boolean isUrgent() {
            return false;
        }

        @Override
        protected boolean isRepeatable() {
            return false;
        }

        @Override
        protected boolean prepare() {
            return true;
        }

        @Override
        protected boolean onSend() {
            return true;
        }

        @Override
        protected boolean onReply(int error, JuteReader body) {
            closeCode = error == 0 ? ErrorCode.OK : ErrorCode.CONNECTIONLOSS;
            return error == 0;
        }

        @Override
        protected void onFailure(ErrorCode code, String reason, boolean sent) {}
    }
}
