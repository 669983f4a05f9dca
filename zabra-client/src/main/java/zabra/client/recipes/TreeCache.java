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
 * <p>The znode need not exist. If the client may not read it at the start, the cache stops with
 * {@code NOAUTH}. Any other znode that the client may not read keeps its last value in the copy, or
 * is left out if it has none. The servers report no change of such a znode, so the cache compares
 * its copy with them every ten seconds. All caches of a client together compare at most ten znodes
 * a second.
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

        /**
         * Calls {@link #onChange}. Override this method to learn of skipped values. Both {@code
         * before} and {@code after} are null for a znode that was deleted before the cache could
         * read it.
         *
         * @param count how many changes the servers have reported since {@code before}. They report
         *     none from the time without a connection.
         */
        default void onChanges(
                String path, @Nullable Znode before, @Nullable Znode after, int count) {
            if (before != null || after != null) {
                onChange(path, before, after);
            }
        }

        /** The client may not read this znode. Its changes come after its ACL has opened. */
        default void onUnreadable(String path) {}

        /** The earlier calls have reported the first load. */
        default void onLoaded() {}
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
        return start(client, path, true, listener);
    }

    /** Starts a cache of only this znode, without the znodes below it. */
    public static TreeCache startOne(ZabraClient client, String path, Listener listener) {
        return start(client, path, false, listener);
    }

    private static TreeCache start(
            ZabraClient client, String path, boolean recursive, Listener listener) {
        TreeLoader loader =
                new TreeLoader(
                        Location.of(client, path, client.defaultAcl()),
                        recursive,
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
     * the copy has caught up, while the client may not read the top znode, and after the cache has
     * stopped.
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
