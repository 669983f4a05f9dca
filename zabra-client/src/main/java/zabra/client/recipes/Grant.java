package zabra.client.recipes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.client.Operation;
import zabra.client.Reply;
import zabra.client.ZabraClient;

/**
 * A held lock, or a term as leader. It lasts until it is released or lost, and never comes back.
 *
 * <p>The client renews it with writes. If they fail for about half of the session timeout, the
 * grant is lost. That is before the servers can expire the session and let another client in.
 */
public final class Grant implements AutoCloseable {
    private final Contender contender;
    private final String znode;
    private final long fencingNumber;
    private final Object lock = new Object();
    private final List<Consumer<String>> callbacks = new ArrayList<>();
    private long endMillis;
    private boolean released;
    private @Nullable String lossReason;

    Grant(Contender contender, String znode, long fencingNumber, long endMillis) {
        this.contender = contender;
        this.znode = znode;
        this.fencingNumber = fencingNumber;
        this.endMillis = endMillis;
    }

    /**
     * Whether the lock is still held. This reads the clock, so it is also right just after a pause
     * of the process or a suspend of the machine. It sends no request.
     */
    public boolean isHeld() {
        synchronized (lock) {
            return !released
                    && lossReason == null
                    && contender.session.machine().leaseNowMillis() < endMillis;
        }
    }

    /**
     * How long the grant lasts if no further renewal succeeds; zero if it is over. Work that needs
     * time to stop can begin to stop when little is left.
     */
    public Duration remaining() {
        synchronized (lock) {
            long nowMillis = contender.session.machine().leaseNowMillis();
            return isHeld() ? Duration.ofMillis(endMillis - nowMillis) : Duration.ZERO;
        }
    }

    /**
     * A number that is greater than that of every earlier grant which excludes this one. Send it
     * with each write to another system. That system must refuse a number below the greatest that
     * it has seen.
     */
    public long fencingNumber() {
        return fencingNumber;
    }

    /**
     * An operation for {@link zabra.client.ZabraClient#multi}. The multi fails if the lock has
     * passed to another client.
     */
    public Operation guard() {
        return new Operation.Check(znode, ZabraClient.ANY_VERSION);
    }

    /**
     * Calls {@code callback} with the reason when the grant is lost, on a thread of its own. If it
     * is already lost, the calling thread does so at once. Closing the client counts as a loss;
     * releasing the grant does not.
     */
    public void onLost(Consumer<String> callback) {
        Objects.requireNonNull(callback, "callback");
        String reason;
        synchronized (lock) {
            reason = lossReason;
            if (reason == null) {
                callbacks.add(callback);
                return;
            }
        }
        callback.accept(reason);
    }

    /**
     * Releases the lock. The result completes when its znode is deleted, or the session is over.
     * Any thread may call this, also twice.
     */
    public Reply<Void> release() {
        close();
        return contender.whenLeft();
    }

    /** Releases the lock without waiting. The client repeats the delete until it succeeds. */
    @Override
    public void close() {
        synchronized (lock) {
            released = true;
        }
        contender.withdraw();
    }

    /** Why the grant is lost; null if it is held, or if its holder has released it. */
    @Nullable String loss() {
        synchronized (lock) {
            return lossReason != null || released || isHeld()
                    ? lossReason
                    : Contender.NOT_CONFIRMED;
        }
    }

    /** Moves the end, unless it has passed. Returns whether the lock is held. */
    boolean extend(long millis) {
        synchronized (lock) {
            if (isHeld()) {
                endMillis = millis;
            }
            return isHeld();
        }
    }

    /** Returns the callbacks to call. */
    List<Consumer<String>> lose(String reason) {
        synchronized (lock) {
            if (released) {
                return List.of();
            }
            lossReason = reason;
            return List.copyOf(callbacks);
        }
    }
}
