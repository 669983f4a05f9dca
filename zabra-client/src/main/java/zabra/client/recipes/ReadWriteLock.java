package zabra.client.recipes;

import java.util.List;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;

/**
 * A lock for many readers or one writer, in the order of their requests.
 *
 * <pre>{@code
 * ReadWriteLock lock = new ReadWriteLock(client, "/locks/prices");
 * Duration timeout = Duration.ofSeconds(10);
 * lock.writeLock().withLock(timeout, grant -> client.createOrSet("/prices", new byte[8]).await());
 * Znode prices = lock.readLock().withLock(timeout, grant -> client.get("/prices").await());
 * }</pre>
 *
 * <p>A holder that asks for the other side waits for itself.
 *
 * <p>The lock can share its path with Curator's {@code InterProcessReadWriteLock}.
 */
public final class ReadWriteLock {
    private final Location location;

    /** A lock whose znodes have the client's default ACL. */
    public ReadWriteLock(ZabraClient client, String path) {
        this(client, path, client.defaultAcl());
    }

    /** A lock whose znodes have this ACL. */
    public ReadWriteLock(ZabraClient client, String path, List<Acl> acl) {
        location = Location.of(client, path, acl);
    }

    /** The side that excludes writers. */
    public Lock readLock() {
        return new Lock(location, Ticket.Kind.READ, "");
    }

    /** The side that excludes everybody else. */
    public Lock writeLock() {
        return new Lock(location, Ticket.Kind.WRITE, "");
    }
}
