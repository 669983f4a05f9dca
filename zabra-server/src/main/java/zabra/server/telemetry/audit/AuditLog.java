package zabra.server.telemetry.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.peer.port.AuditTrail;
import zabra.peer.port.Clock;
import zabra.protocol.HeapBytes;
import zabra.protocol.Id;
import zabra.tree.prepare.AskedChange;

/**
 * Writes the audit log on its own thread, so that writes wait for the file only if the queue is
 * half full. No entry is dropped: if the file then takes none for {@link #STUCK_MILLIS}, the server
 * must end. Any thread may add entries.
 */
public final class AuditLog implements AuditTrail, AutoCloseable {
    /** ZooKeeper's logger name, which existing logging configurations use. */
    public static final String LOGGER = "org.apache.zookeeper.audit.Slf4jAuditLogger";

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

    private static final int ENTRY_BYTES = 128;

    /** The batching delay: waking the thread costs more than writing an entry. */
    private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    public static final long STUCK_MILLIS = 10_000;

    /** A longer time between two checks counts as this, because the whole process may pause. */
    private static final long CHECK_MILLIS = 100;

    private static final String SUCCESS = "success";
    private static final String FAILURE = "failure";
    private static final AuditEntry END =
            new AuditEntry(0, "", List.of(), null, new AskedChange("", null, "", List.of()), "");

    private final boolean kept;
    private final BlockingQueue<AuditEntry> waiting = new LinkedBlockingQueue<>();
    private final int bytesMax;
    private final Semaphore room;
    private final Thread thread = new Thread(this::run, "zabra-audit");
    private final Clock clock;
    private final Consumer<AuditEntry> file;
    private final AtomicLong written = new AtomicLong();
    private volatile Runnable whenStuck = () -> {};
    private volatile boolean closed;

    // Guarded by this object.
    private long checkedEntries;
    private long checkedMillis;
    private long idleMillis;

    /**
     * Begins to write.
     *
     * @param kept false for no log: all that is added is dropped
     * @param waitingBytesMax the heap for entries that are not written yet
     */
    public AuditLog(boolean kept, long waitingBytesMax, Clock clock) {
        this(kept, waitingBytesMax, clock, AuditLog::write);
    }

    AuditLog(boolean kept, long waitingBytesMax, Clock clock, Consumer<AuditEntry> file) {
        this.clock = clock;
        this.file = file;
        this.kept = kept;
        this.bytesMax = Math.clamp(waitingBytesMax, 1, Integer.MAX_VALUE);
        this.room = new Semaphore(bytesMax);
        if (kept) {
            thread.setDaemon(true);
            thread.start();
        }
    }

    @Override
    public boolean isKept() {
        return kept;
    }

    /**
     * Runs the action that ends the server when the file is stuck. A thread of its own checks that:
     * if the server's log goes to the same file, the replica hangs in its next log line.
     */
    public void watch(Runnable action) {
        whenStuck(action);
        if (kept) {
            Thread.ofPlatform().name("zabra-audit-watch").daemon().start(this::checkUntilClosed);
        }
    }

    void whenStuck(Runnable action) {
        whenStuck = action;
    }

    private void checkUntilClosed() {
        while (!closed) {
            long millis = isBehind() ? CHECK_MILLIS / 10 : CHECK_MILLIS;
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
        }
    }

    @Override
    public boolean isBehind() {
        boolean behind = room.availablePermits() < bytesMax / 2;
        if (behind && isStuck()) {
            whenStuck.run();
        }
        return behind;
    }

    /** Call it again and again while entries wait. */
    private synchronized boolean isStuck() {
        long now = clock.monotonicMillis();
        long entries = written.get();
        idleMillis =
                entries == checkedEntries
                        ? idleMillis + Math.clamp(now - checkedMillis, 0, CHECK_MILLIS)
                        : 0;
        checkedEntries = entries;
        checkedMillis = now;
        return idleMillis >= STUCK_MILLIS;
    }

    @Override
    public void changed(
            long sessionId,
            List<Id> identities,
            String remoteAddress,
            AskedChange change,
            boolean done) {
        add(
                new AuditEntry(
                        sessionId,
                        null,
                        identities,
                        remoteAddress,
                        change,
                        done ? SUCCESS : FAILURE));
    }

    @Override
    public void expired(long sessionId, String path) {
        AskedChange change =
                new AskedChange(
                        "ephemeralZNodeDeletionOnSessionCloseOrExpire", path, "", List.of());
        add(new AuditEntry(sessionId, serverUser(), List.of(), null, change, SUCCESS));
    }

    @Override
    public void scaled() {
        server("reconfig", SUCCESS);
    }

    /** Records a successful or failed start. */
    public void started(boolean done) {
        server("serverStart", done ? SUCCESS : FAILURE);
    }

    /** The server has logged in with its section of the JAAS file. */
    public void loggedIn() {
        server("login", SUCCESS);
    }

    /** The server's system user has connected as the super user. */
    public void localLogin() {
        server("localLogin", SUCCESS);
    }

    /** The server was asked to stop. */
    public void stopping() {
        server("serverStop", "invoked");
    }

    private void server(String operation, String result) {
        AskedChange change = new AskedChange(operation, null, "", List.of());
        add(new AuditEntry(0, serverUser(), List.of(), null, change, result));
    }

    /**
     * Records an operator's admin command.
     *
     * @param identities that the operator proved
     * @param host the address of the operator
     */
    public void administered(String operation, List<Id> identities, String host, boolean done) {
        AskedChange change = new AskedChange(operation, null, "", List.of());
        add(
                new AuditEntry(
                        0, null, identities, "/" + host + ":0", change, done ? SUCCESS : FAILURE));
    }

    private static String serverUser() {
        return System.getProperty("user.name", "");
    }

    private void add(AuditEntry entry) {
        if (!kept) {
            return;
        }
        try {
            while (!room.tryAcquire(heapBytes(entry), CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                if (isStuck()) {
                    whenStuck.run();
                    // The change must not be answered.
                    throw new IllegalStateException("the audit log takes no entry");
                }
            }
            waiting.put(entry);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private int heapBytes(AuditEntry entry) {
        AskedChange change = entry.change();
        long acl = HeapBytes.ofAcl(change.acl());
        return (int)
                Math.min(
                        bytesMax,
                        ENTRY_BYTES
                                + HeapBytes.of(change.path())
                                + acl
                                + HeapBytes.ofIdentities(entry.identities()));
    }

    private void run() {
        List<AuditEntry> taken = new ArrayList<>();
        boolean ended = false;
        try {
            while (!ended) {
                taken.add(waiting.take());
                LockSupport.parkNanos(GATHER_NANOS);
                waiting.drainTo(taken);
                ended = taken.remove(END);
                for (AuditEntry entry : taken) {
                    file.accept(entry);
                    written.incrementAndGet();
                }
                room.release(taken.stream().mapToInt(this::heapBytes).sum());
                taken.clear();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void write(AuditEntry entry) {
        if (entry.isFailure()) {
            LOG.error(entry.line());
        } else {
            LOG.info(entry.line());
        }
    }

    /** Returns when all that was added is written, or the file takes no more. */
    @Override
    public void close() {
        closed = true;
        waiting.add(END);
        try {
            do {
                thread.join(CHECK_MILLIS);
            } while (thread.isAlive() && !isStuck());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
