package zabra.client.recipes;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.client.ClientException;
import zabra.client.ClientSession;
import zabra.client.CreateMode;
import zabra.client.Operation;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.session.Driver;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;

/**
 * A state machine that runs in tasks of the session's driver. It takes one step at a time: the next
 * begins when all requests of the last one are answered. So no late reply meets a newer state.
 */
abstract class Recipe implements ClientSession.Participant {
    final ClientSession session;
    final Driver driver;
    final ZabraClient client;
    final String path;
    final List<Acl> acl;
    private final String operation;
    private int unanswered;
    private boolean stepWanted;
    private boolean pausing;
    private boolean finished;

    Recipe(Location location, String operation) {
        this.operation = operation;
        session = location.session();
        driver = session.driver();
        client = session.directClient();
        path = location.path();
        acl = location.acl();
    }

    /** Looks at the state, and sends the next requests. */
    abstract void step();

    /** A request has failed, and repeating it would not help. */
    abstract void onFailure(ClientException failure);

    /** The session is over. */
    void onSessionEnded(ClientException failure) {
        onFailure(failure);
    }

    /** Whether the recipe continues if the client opens a new session. */
    boolean outlivesSession() {
        return false;
    }

    @Override
    public void onExpired(String reason) {
        if (!outlivesSession()) {
            onEnded(ErrorCode.SESSIONEXPIRED, reason);
        }
    }

    @Override
    public boolean isLock() {
        return false;
    }

    /** Any thread. */
    final void start() {
        driver.execute(() -> {
            session.add(this);
            wake();
        });
    }

    /** Asks for another step. */
    final void wake() {
        stepWanted = true;
        stepIfDue();
    }

    /** Asks for another step at the next tick. */
    final void retry() {
        stepWanted = true;
        pausing = true;
    }

    /** Asks for another step after this time. The pause counts like a request without a reply. */
    final void wakeAfter(long millis) {
        unanswered++;
        driver.schedule(
                millis,
                () -> {
                    unanswered--;
                    wake();
                });
    }

    private void stepIfDue() {
        if (stepWanted && unanswered == 0 && !pausing && !finished) {
            stepWanted = false;
            step();
        }
    }

    final void finish() {
        finished = true;
        session.remove(this);
    }

    @Override
    public void onTick() {
        pausing = false;
        stepIfDue();
    }

    @Override
    public void onRefresh() {
        pausing = false;
        wake();
    }

    @Override
    public final void onEnded(ErrorCode code, String reason) {
        finish();
        onSessionEnded(failure(code, reason));
    }

    final ClientException failure(ErrorCode code, String reason) {
        return ClientSession.failure(operation, code, path, reason, false);
    }

    /** Handles a reply. {@code onMissing} runs if the znode does not exist. */
    final <T> void ask(Reply<T> reply, Consumer<T> onResult, Runnable onMissing) {
        handle(
                reply,
                onResult,
                error -> {
                    if (error.code() == ErrorCode.NONODE) {
                        onMissing.run();
                    } else {
                        retryOrFail(error);
                    }
                });
    }

    final <T> void handle(Reply<T> reply, Consumer<T> onResult, Consumer<ClientException> onError) {
        unanswered++;
        reply.handle((result, error) -> {
            try {
                if (!finished && error == null) {
                    onResult.accept(result);
                } else if (!finished) {
                    onError.accept((ClientException) error);
                }
                unanswered--;
                stepIfDue();
            } catch (RuntimeException | Error bug) {
                // The future would hide it.
                driver.execute(() -> {
                    throw bug;
                });
            }
            return null;
        });
    }

    static boolean isTemporary(ClientException error) {
        return switch (error.code()) {
            case CONNECTIONLOSS,
                    REQUESTTIMEOUT,
                    OPERATIONTIMEOUT,
                    THROTTLEDOP,
                    NOTREADONLY,
                    SESSIONEXPIRED ->
                    true;
            default -> false;
        };
    }

    final void retryOrFail(ClientException error) {
        // A session ends if it finds no server. A client that never had one would try for ever.
        if (isTemporary(error)
                && (client.sessionId() != 0 || (outlivesSession() && session.connections() > 0))) {
            retry();
        } else {
            onFailure(error);
        }
    }

    /**
     * Creates the highest missing ancestor of a znode as a container, and asks for another step.
     */
    final void createParent(String child) {
        String parent = Paths.parent(child);
        if (parent.equals(Paths.ROOT)) {
            onFailure(failure(ErrorCode.NONODE, "the chroot of the connect string does not exist"));
            return;
        }
        handle(
                client.create(parent, new byte[0], CreateMode.CONTAINER, acl),
                created -> wake(),
                error -> {
                    switch (error.code()) {
                        case NONODE -> createParent(parent);
                        case NODEEXISTS -> wake();
                        default -> retryOrFail(error);
                    }
                });
    }

    /**
     * Sends a write that changes nothing. Later reads see every earlier write of this session, also
     * one whose reply was lost.
     */
    final void afterEarlierWrites(Runnable next) {
        ask(
                client.multi(List.of(new Operation.Check(path, ZabraClient.ANY_VERSION))),
                results -> next.run(),
                next);
    }

    final <T extends @Nullable Object> void complete(Reply<T> reply, T value) {
        driver.deliverReply(() -> reply.complete(value));
    }

    final void fail(Reply<?> reply, ClientException failure) {
        driver.deliverReply(() -> reply.completeExceptionally(failure));
    }
}
