package zabra.tools.script;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.Created;
import zabra.client.Operation;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.client.recipes.Grant;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.tools.script.LockedCommand.End;

/**
 * Lets one call of {@code zabra lock} run its command only if no run has succeeded in this {@link
 * JobPeriod}. Not thread-safe.
 *
 * <p>A child of the lock's znode stores the period. Nobody may write to that child, and a holder
 * replaces it. So exactly those who may take the lock can change the period. Curator sorts the
 * child behind all contenders, as long as its name has no "lock-".
 */
public final class OncePerPeriod {
    private static final String NAME = "once-per";
    private static final List<Acl> READ_ONLY = List.of(new Acl(Acl.READ, Acl.OPEN.getFirst().id()));

    /** How long a holder may need to store its period, after it has got the lock. */
    private static final Duration HOLDER_DELAY = Duration.ofSeconds(3);

    private static final long POLL_MILLIS = 100;

    private final ZabraClient client;
    private final String znode;
    private final long lengthMillis;
    private final long callNanos;
    private @Nullable Grant grant;
    private @Nullable JobPeriod period;
    private long runNanos;

    /**
     * @param callNanos the {@link System#nanoTime} at which the call began
     */
    public OncePerPeriod(ZabraClient client, String lock, Duration length, long callNanos) {
        this.client = client;
        this.callNanos = callNanos;
        znode = Paths.child(lock, NAME);
        lengthMillis = length.toMillis();
    }

    /**
     * Returns whether the holder must run the command. It writes in both cases, so a refused write
     * shows before the command runs.
     */
    public boolean begin(Grant held) throws IOException, InterruptedException {
        grant = held;
        JobPeriod next = whileHeld(() -> store(readTime().periodAfter(read(), lengthMillis)));
        period = next;
        runNanos = System.nanoTime();
        return !next.isDone();
    }

    /** Stores a success, and returns how the call has ended. The lock must not be released yet. */
    public End finish(End end) throws IOException, InterruptedException {
        if (end instanceof End.NotAcquired && hasAnotherCallBegun()) {
            return new End.Skipped();
        }
        if (end instanceof End.Exited(int code) && code == 0) {
            long runMillis = Duration.ofNanos(System.nanoTime() - runNanos).toMillis();
            try {
                whileHeld(
                        () -> store(Objects.requireNonNull(period).done(runMillis, lengthMillis)));
            } catch (ClientException e) {
                return new End.Lost(
                        "the command has succeeded, but may run again in this period, because the"
                                + " servers have not stored that: "
                                + e.getMessage());
            }
        }
        return end;
    }

    /** Whether the holder runs the job of this period. If that run fails, the holder reports it. */
    private boolean hasAnotherCallBegun() throws IOException, InterruptedException {
        Time time;
        try {
            time = readTime();
        } catch (ClientException e) {
            // The holder has gone with the lock's znode, or the servers do not answer.
            return false;
        }
        long beginNanos = System.nanoTime();
        do {
            Optional<JobPeriod> stored = read();
            if (stored.isPresent()
                    && time.periodAfter(stored, lengthMillis).start() == stored.get().start()) {
                return true;
            }
            Thread.sleep(POLL_MILLIS);
        } while (System.nanoTime() - beginNanos < HOLDER_DELAY.toNanos());
        return false;
    }

    /** The beginning of this call, and the present, by the servers' clock. */
    private record Time(long call, long now) {
        JobPeriod periodAfter(Optional<JobPeriod> stored, long length) {
            return stored.map(last -> last.after(call, now, length))
                    .orElse(JobPeriod.first(call, now));
        }
    }

    /** Only the stat of a write shows the servers' clock. */
    private Time readTime() throws InterruptedException {
        Created probe =
                client.create(znode + "-time-", null, CreateMode.EPHEMERAL_SEQUENTIAL).await();
        long now = probe.stat().ctime();
        long call = now - Duration.ofNanos(System.nanoTime() - callNanos).toMillis();
        client.delete(probe.path(), ZabraClient.ANY_VERSION).await();
        return new Time(call, now);
    }

    private Optional<JobPeriod> read() throws IOException, InterruptedException {
        Znode found = client.getAll(List.of(znode)).await().getFirst();
        if (found == null) {
            return Optional.empty();
        }
        Optional<JobPeriod> stored = Optional.ofNullable(found.data()).flatMap(JobPeriod::parse);
        if (stored.isEmpty()) {
            throw new IOException(
                    znode + " has other data than --once-per writes. Delete that znode");
        }
        return stored;
    }

    private JobPeriod store(JobPeriod next) throws InterruptedException {
        List<Operation> writes = new ArrayList<>(List.of(Objects.requireNonNull(grant).guard()));
        if (client.exists(znode).await().isPresent()) {
            writes.add(new Operation.Delete(znode, ZabraClient.ANY_VERSION));
        }
        writes.add(new Operation.Create(znode, next.bytes(), CreateMode.PERSISTENT, READ_ONLY));
        client.multi(writes).await();
        return next;
    }

    private interface Step {
        JobPeriod run() throws IOException, InterruptedException;
    }

    /** Repeats the step after a lost connection. The sync shows a write whose reply was lost. */
    private JobPeriod whileHeld(Step step) throws IOException, InterruptedException {
        while (true) {
            try {
                client.sync(znode).await();
                return step.run();
            } catch (ClientException e) {
                if (e.code() != ErrorCode.CONNECTIONLOSS
                        || !Objects.requireNonNull(grant).isHeld()) {
                    throw e;
                }
            }
        }
    }
}
