package zabra.client.recipes;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import zabra.client.ClientException;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.protocol.Acl;

/**
 * A copy of a znode and everything below it, which follows the changes.
 *
 * <pre>{@code
 * TreeCache.Listener listener = (path, before, after) -> System.out.println(path + " changed");
 * try (TreeCache config = TreeCache.start(client, "/config", listener)) {
 *     config.loaded().await();
 *     // This reads the copy, and asks no server.
 *     Optional<Znode> colour = config.get("/config/colour");
 * }
 * }</pre>
 *
 * <p>The znode need not exist. If the client may not read it, the cache stops with {@code NOAUTH}.
 * Znodes below it that the client may not read are left out.
 *
 * <p>The copy may skip values, and may show a part of a multi. Without a connection it keeps the
 * last values. It stops for good when the client ends. Do not change the arrays that it returns.
 */
public final class TreeCache implements AutoCloseable {
    /**
     * Receives the changes of a cache on the client's event thread, starting with the first load.
     */
    @FunctionalInterface
    public interface Listener {
        /** {@code before} is null for a new znode, and {@code after} is null for a deleted one. */
        void onChange(String path, @Nullable Znode before, @Nullable Znode after);
    }

    final TreeLoader loader;

    private TreeCache(TreeLoader loader) {
        this.loader = loader;
    }

    /** Starts to load the subtree. */
    public static TreeCache start(ZabraClient client, String path) {
        return start(client, path, (changed, before, after) -> {});
    }

    /** Starts to load the subtree, and reports each change. */
    public static TreeCache start(ZabraClient client, String path, Listener listener) {
        TreeLoader loader =
                new TreeLoader(
                        Location.of(client, path, Acl.OPEN),
                        Objects.requireNonNull(listener, "listener"));
        loader.start();
        return new TreeCache(loader);
    }

    /** Completes after the first load. */
    public Reply<Void> loaded() {
        return loader.loaded;
    }

    /**
     * Completes when the cache is closed. Fails if it stops for another reason, such as the end of
     * the session.
     */
    public Reply<Void> stopped() {
        return loader.stopped;
    }

    /**
     * Whether the copy is loaded and follows the servers. It is false from a lost connection until
     * the copy has caught up, and after the cache has stopped.
     */
    public boolean isCurrent() {
        return loader.isCurrent();
    }

    private Map<String, Znode> znodes(String operation) {
        if (!loader.hasLoaded()) {
            loader.throwIfFailed(operation);
        }
        return loader.znodes;
    }

    /**
     * The znode with this full path.
     *
     * @throws ClientException if the first load has failed
     */
    public Optional<Znode> get(String path) {
        return Optional.ofNullable(znodes("get").get(path));
    }

    /** A copy of all znodes, by their full paths. It throws as {@link #get} does. */
    public NavigableMap<String, Znode> snapshot() {
        NavigableMap<String, Znode> copy = new TreeMap<>();
        // TreeMap's copy constructor fails if the size changes meanwhile.
        znodes("snapshot").forEach(copy::put);
        return copy;
    }

    /**
     * Stops following the changes, and removes the watch. The listener still gets the earlier
     * changes, until {@link #stopped} completes.
     */
    @Override
    public void close() {
        loader.driver.execute(loader::close);
    }
}
