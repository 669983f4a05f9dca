package zabra.client.recipes;

import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.Reply;
import zabra.client.Watcher;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.protocol.Stat;

/** Keeps the ephemeral znode of one member of a {@link Group}. */
final class Presence extends Recipe {
    final Reply<Void> created = new Reply<>();
    private final String znode;
    private final byte[] data;
    private final Watcher watcher = event -> wake();
    private boolean leaving;

    /**
     * Whether one of its creates may have succeeded. Otherwise the znode belongs to somebody else,
     * perhaps in the same session.
     */
    private boolean mayOwn;

    Presence(Location group, String id, byte[] data) {
        super(group, "join");
        znode = Paths.child(path, id);
        this.data = data;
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
        onFailure(failure(ErrorCode.APIERROR, "the group is closed"));
    }

    @Override
    void onFailure(ClientException failure) {
        finish();
        client.removeWatcher(znode, watcher);
        fail(created, failure);
    }
}
