package zabra.client;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import zabra.client.session.Request;
import zabra.client.session.SessionMachine;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;

/** A request that decodes its reply, registers its watcher, and completes a {@link Reply}. */
final class Call<T extends @Nullable Object> extends Request {
    /** An estimate of the objects that a request needs besides its frame. */
    private static final int OVERHEAD_BYTES = 256;

    private final ClientSession session;
    private final Delivery delivery;
    private final @Nullable String path;
    private final Function<JuteReader, T> decoder;

    /** Either sending or cancelling sets it, whichever comes first. */
    private final AtomicBoolean claimed = new AtomicBoolean();

    private final Reply<T> reply;
    private @Nullable T absent;
    private WatchRegistry.Table table = WatchRegistry.Table.DATA;
    private @Nullable Watcher watcher;

    /** The path is the caller's, or null if the request has none. */
    Call(
            ClientSession session,
            Delivery delivery,
            OpCode op,
            @Nullable String path,
            Consumer<JuteWriter> body,
            Function<JuteReader, T> decoder) {
        super(op, body);
        this.session = session;
        this.delivery = delivery;
        this.path = path;
        this.decoder = decoder;
        // The session keeps credentials from the moment of the call, so they cannot be cancelled.
        reply = new Reply<>(op == OpCode.AUTH ? new AtomicBoolean(true) : claimed);
    }

    /** Sets the result for a missing znode, which is otherwise an error. */
    Call<T> whenAbsent(T value) {
        absent = value;
        return this;
    }

    Call<T> watching(WatchRegistry.Table kind, Watcher value) {
        table = kind;
        watcher = delivery.wrap(value);
        return this;
    }

    boolean watches(String znode) {
        return watcher != null && znode.equals(path);
    }

    void removeWatcher(String znode, Watcher removed) {
        if (watches(znode) && removed.equals(watcher)) {
            watcher = null;
        }
    }

    /** Submits the request, unless its path is invalid. */
    Reply<T> send() {
        return path == null || Paths.isValid(path) ? submit() : refusePath(path);
    }

    Reply<T> refusePath(String invalid) {
        return refuse(ClientException.refused(op(), ErrorCode.BADARGUMENTS.code(), invalid));
    }

    Reply<T> submit() {
        // No request may run without credentials that were added before it.
        if (!delivery.reserve(cost(), op() == OpCode.AUTH)) {
            return refuse(
                    new ClientException(
                            op(),
                            ErrorCode.THROTTLEDOP,
                            path,
                            "too many requests wait for replies: send fewer at once, or raise"
                                    + " maxPendingBytes",
                            false));
        }
        session.submit(this);
        return reply;
    }

    private Reply<T> refuse(ClientException failure) {
        reply.completeExceptionally(failure);
        return reply;
    }

    private long cost() {
        return (long) length() + OVERHEAD_BYTES;
    }

    @Override
    protected boolean isUrgent() {
        return delivery.mode == Delivery.Mode.URGENT;
    }

    @Override
    protected boolean isRepeatable() {
        return delivery.mode == Delivery.Mode.RETRY_READS && op().isRepeatable();
    }

    private boolean isKeeperWrite() {
        return op() == OpCode.REMOVE_RECURSIVE || op() == OpCode.CREATE_IF_NOT_EXISTS;
    }

    @Override
    protected boolean prepare() {
        return !isKeeperWrite() || session.keeperWrites().isDone();
    }

    @Override
    protected boolean onSend() {
        if (delivery.hasExpired()) {
            onFailure(ErrorCode.SESSIONEXPIRED, SessionMachine.EXPIRED, false);
            return false;
        }
        // A server closes the connection after a request that it does not know.
        if (isKeeperWrite() && !session.keeperWrites().join()) {
            onFailure(
                    ErrorCode.UNIMPLEMENTED,
                    "this needs Zabra with keeper.extensions=true: on other servers use deleteAll,"
                            + " or create and ignore NODEEXISTS",
                    false);
            return false;
        }
        boolean wanted =
                op() == OpCode.AUTH || (!reply.isDone() && claimed.compareAndSet(false, true));
        if (!wanted) {
            delivery.release(cost());
        }
        return wanted;
    }

    @Override
    protected boolean onReply(int error, JuteReader body) {
        try {
            if (error == 0) {
                succeed(decoder.apply(body), table);
                return true;
            }
            if (error == ErrorCode.NONODE.code() && absent != null) {
                succeed(absent, WatchRegistry.Table.EXIST);
            } else {
                fail(ClientException.refused(op(), error, path));
            }
        } catch (ClientException e) {
            fail(e);
        } catch (MarshallingException e) {
            onFailure(
                    ErrorCode.MARSHALLINGERROR,
                    "the reply cannot be decoded: " + e.getMessage(),
                    true);
        }
        return false;
    }

    @Override
    protected void onFailure(ErrorCode code, String reason, boolean sent) {
        ClientException failure =
                new ClientException(op(), code, path, reason, sent && code != ErrorCode.AUTHFAILED);
        failure.replyTooLong = code == ErrorCode.CONNECTIONLOSS && metLongReply();
        fail(failure);
    }

    private void succeed(T value, WatchRegistry.Table kind) {
        if (watcher != null && path != null) {
            session.watchRegistry().add(kind, path, watcher);
        }
        delivery.reply(() -> {
            delivery.release(cost());
            reply.complete(value);
        });
    }

    private void fail(ClientException failure) {
        delivery.reply(() -> {
            delivery.release(cost());
            reply.completeExceptionally(failure);
        });
    }
}
