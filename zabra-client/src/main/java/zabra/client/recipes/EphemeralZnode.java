package zabra.client.recipes;

import java.util.List;
import zabra.client.ClientBuilder;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.Paths;

/**
 * An ephemeral znode that exists for as long as this process runs and reaches the servers.
 *
 * <pre>{@code
 * byte[] address = "10.0.0.7:8080".getBytes(StandardCharsets.UTF_8);
 * try (EphemeralZnode presence = EphemeralZnode.start(client, "/services/web-1", address)) {
 *     presence.created().await();
 *     // The znode stays, or returns, until it is closed.
 * }
 * }</pre>
 *
 * <p>If somebody deletes the znode, the client creates it again with its latest data. With {@link
 * ClientBuilder#autoRecover} it also does so after an expired session. While another session has
 * the path, the client waits. Missing parents are created as containers.
 */
public final class EphemeralZnode implements AutoCloseable {
    private final Location location;
    private final Presence presence;
    private boolean closed;

    private EphemeralZnode(Location location, byte[] data) {
        String path = location.path();
        if (path.equals(Paths.ROOT)) {
            throw new IllegalArgumentException("the root cannot be ephemeral");
        }
        this.location = location;
        Location parent = new Location(location.session(), Paths.parent(path), location.acl());
        presence = Presence.start(parent, Paths.name(path), data, "create");
    }

    /** Starts to keep a znode with the client's default ACL. */
    public static EphemeralZnode start(ZabraClient client, String path, byte[] data) {
        return start(client, path, data, client.defaultAcl());
    }

    /** Starts to keep a znode with this ACL, which must let this client read the znode. */
    public static EphemeralZnode start(
            ZabraClient client, String path, byte[] data, List<Acl> acl) {
        return new EphemeralZnode(Location.of(client, path, acl), data);
    }

    /**
     * Completes when the znode exists for the first time. If it fails or is cancelled, the client
     * stops trying.
     */
    public Reply<Void> created() {
        return presence.created;
    }

    /**
     * Changes the data. The result completes when the servers have this data, or that of a later
     * call.
     */
    public synchronized Reply<Void> update(byte[] data) {
        if (closed) {
            throw new IllegalStateException(location.path() + " is closed");
        }
        return presence.update(location.checkSize(data).clone());
    }

    /** Deletes the znode, if it belongs to this object. It does not wait. */
    @Override
    public synchronized void close() {
        closed = true;
        presence.leave();
    }
}
