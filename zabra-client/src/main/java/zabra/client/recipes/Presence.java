package zabra.client.recipes;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.client.ClientException;
import zabra.client.ClientSession;
import zabra.client.CreateMode;
import zabra.client.Reply;
import zabra.client.Watcher;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.protocol.Stat;

/** Keeps one ephemeral znode: an {@link EphemeralZnode}, or a member of a {@link Group}. */
final class Presence extends Recipe {
    private static final int UPDATES_MAX = 10_000;

    final Reply<Void> created = new Reply<>();
    private final String znode;

    private final Watcher watcher = event -> wake();

    /** The results of the updates that are not written yet, oldest first. */
    private final ArrayDeque<Reply<Void>> updates = new ArrayDeque<>();

    /** The data of the last accepted write. */
    private byte[] data;

    private byte[] newestData;
    private @Nullable ClientException stopReason;
    private boolean leaving;

    /**
     * Whether one of its creates may have succeeded. Otherwise the znode belongs to somebody else,
     * perhaps in the same session.
     */
    private boolean mayOwn;

    private Presence(Location parent, String name, byte[] data, String operation) {
        super(parent, operation);
        znode = Paths.child(path, name);
        this.data = data;
        newestData = data;
    }

    /** Starts to keep the znode. Cancelling {@link #created} ends that. Any thread. */
    static Presence start(Location parent, String name, byte[] data, String operation) {
        Presence presence = new Presence(parent, name, parent.checkSize(data).clone(), operation);
        presence.created.whenComplete((done, failure) -> {
            if (failure != null) {
                presence.leave();
            }
        });
        presence.start();
        return presence;
    }

    @Override
    boolean outlivesSession() {
        return !leaving;
    }

    /** Any thread. */
    Reply<Void> update(byte[] next) {
        Reply<Void> result = ClientSession.reply(new AtomicBoolean(true));
        driver.execute(() -> {
            if (stopReason != null) {
                fail(result, stopReason);
            } else if (updates.size() == UPDATES_MAX) {
                fail(
                        result,
                        failure(
                                ErrorCode.THROTTLEDOP,
                                "too many updates wait: send fewer at once"));
            } else {
                newestData = next;
                updates.add(result);
                wake();
            }
        });
        return result;
    }

    /** Only this member writes its znode, so it can repeat a write whose reply was lost. */
    private void writeUpdates(Stat stat) {
        int count = updates.size();
        byte[] written = newestData;
        handle(
                client.set(znode, written, stat.version()),
                done -> {
                    data = written;
                    takeUpdates(count, result -> complete(result, null));
                },
                error -> {
                    if (error.code() == ErrorCode.BADVERSION
                            || error.code() == ErrorCode.NONODE
                            || isTemporary(error)) {
                        retry();
                    } else {
                        takeUpdates(count, result -> fail(result, error));
                    }
                });
    }

    private void takeUpdates(int count, Consumer<Reply<Void>> action) {
        for (int i = 0; i < count; i++) {
            action.accept(updates.remove());
        }
    }

    /** Any thread. */
    void leave() {
        driver.execute(() -> {
            leaving = true;
            wake();
        });
    }

    @Override
    void step() {
        if (leaving) {
            afterEarlierWrites(
                    () -> ask(client.get(znode), found -> delete(found.stat()), this::onLeft));
        } else {
            ask(
                    client.get(znode, watcher),
                    found -> {
                        if (owns(found.stat())) {
                            complete(created, null);
                            if (!updates.isEmpty()) {
                                writeUpdates(found.stat());
                            }
                        }
                    },
                    this::create);
        }
    }

    private boolean owns(Stat stat) {
        return mayOwn && stat.ephemeralOwner() == client.sessionId();
    }

    private void create() {
        handle(
                client.create(znode, data, CreateMode.EPHEMERAL, acl),
                done -> {
                    mayOwn = true;
                    wake();
                },
                error -> {
                    mayOwn |= error.isUncertain();
                    switch (error.code()) {
                        case NONODE -> createParent(znode);
                        case NODEEXISTS -> wake();
                        default -> retryOrFail(error);
                    }
                });
    }

    private void delete(Stat stat) {
        if (owns(stat)) {
            ask(client.delete(znode, ZabraClient.ANY_VERSION), done -> onLeft(), this::onLeft);
        } else {
            onLeft();
        }
    }

    private void onLeft() {
        onFailure(failure(ErrorCode.APIERROR, "the recipe is closed"));
    }

    @Override
    void onFailure(ClientException failure) {
        if (created.isDone() && !leaving) {
            // The caller has its result and would not learn of this, so the recipe keeps trying.
            takeUpdates(updates.size(), result -> fail(result, failure));
            retry();
        } else {
            onSessionEnded(failure);
        }
    }

    @Override
    void onSessionEnded(ClientException failure) {
        stopReason = failure;
        ClientException unwritten =
                ClientSession.failure("update", failure.code(), znode, failure.getMessage(), true);
        takeUpdates(updates.size(), result -> fail(result, unwritten));
        finish();
        client.removeWatcher(znode, watcher);
        fail(created, failure);
    }
}
