package zabra.client.recipes;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import zabra.client.ClientException;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Paths;

/**
 * A set of running processes.
 *
 * <pre>{@code
 * try (Group workers = Group.start(client, "/workers")) {
 *     workers.join("worker-1", "10.0.0.7:8080".getBytes(StandardCharsets.UTF_8)).await();
 *     workers.loaded().await();
 *     // This process is a member until the group is closed. The list may not show it yet.
 *     System.out.println("Members: " + workers.members().keySet());
 * }
 * }</pre>
 *
 * <p>Each member has an ephemeral znode with its id as the name. A group can share its path with
 * Curator's {@code GroupMember}.
 */
public final class Group implements AutoCloseable {
    private final Location location;
    private final TreeCache cache;
    private final Map<String, Presence> joined = new TreeMap<>();
    private boolean closed;

    private Group(ZabraClient client, String path, List<Acl> acl, TreeCache.Listener listener) {
        location = Location.of(client, path, acl);
        cache =
                TreeCache.start(
                        client,
                        path,
                        (znode, before, after) -> {
                            if (isMember(path, znode)) {
                                listener.onChange(znode, before, after);
                            }
                        });
    }

    /** Starts to follow the members, without joining. */
    public static Group start(ZabraClient client, String path) {
        return start(client, path, client.defaultAcl(), (znode, before, after) -> {});
    }

    /**
     * Also sets the ACL of new znodes, and reports the znodes of members that join, change or
     * leave.
     */
    public static Group start(
            ZabraClient client, String path, List<Acl> acl, TreeCache.Listener listener) {
        return new Group(client, path, acl, listener);
    }

    private static boolean isMember(String group, String znode) {
        return !znode.equals(group) && Paths.parent(znode).equals(group);
    }

    /** Completes when {@link #members} has been read for the first time. */
    public Reply<Void> loaded() {
        return cache.loaded();
    }

    /** Whether {@link #members} follows the servers, as in {@link TreeCache#isCurrent}. */
    public boolean isCurrent() {
        return cache.isCurrent();
    }

    /**
     * The members and their data, by id. It lags behind the servers as a {@link TreeCache} does,
     * also after {@link #join}.
     *
     * @throws ClientException if the client has ended, or may not read the group
     */
    public NavigableMap<String, byte[]> members() {
        cache.loader.throwIfFailed("members");
        NavigableMap<String, byte[]> members = new TreeMap<>();
        cache.snapshot()
                .forEach((path, znode) -> {
                    if (isMember(location.path(), path)) {
                        members.put(
                                Paths.name(path),
                                Objects.requireNonNullElse(znode.data(), new byte[0]));
                    }
                });
        return members;
    }

    /**
     * Adds a member until this object is closed or the client ends. If somebody deletes its znode,
     * the client creates it again. While another session has the id, the result waits; cancel it to
     * give up.
     */
    public synchronized Reply<Void> join(String id, byte[] data) {
        if (id.isEmpty() || id.contains("/") || !Paths.isValid("/" + id)) {
            throw new IllegalArgumentException("'" + id + "' is not a valid name of a znode");
        }
        Presence earlier = joined.get(id);
        if (closed || (earlier != null && !earlier.created.isCompletedExceptionally())) {
            throw new IllegalStateException(
                    closed ? "the group is closed" : id + " has already joined");
        }
        Presence presence = Presence.start(location, id, data, "join");
        joined.put(id, presence);
        return presence.created;
    }

    /**
     * Changes the data of a member that has joined through this object. The result completes when
     * the servers have this data, or that of a later call.
     */
    public synchronized Reply<Void> update(String id, byte[] data) {
        Presence presence = joined.get(id);
        if (closed || presence == null) {
            throw new IllegalStateException(
                    closed ? "the group is closed" : id + " must join first");
        }
        return presence.update(location.checkSize(data).clone());
    }

    /**
     * Removes the members that joined through this object, and stops following. It does not wait.
     */
    @Override
    public synchronized void close() {
        closed = true;
        joined.values().forEach(Presence::leave);
        cache.close();
    }
}
