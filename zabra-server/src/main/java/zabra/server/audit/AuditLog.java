package zabra.server.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.peer.port.AuditTrail;
import zabra.protocol.HeapBytes;
import zabra.protocol.Id;
import zabra.tree.prepare.AskedChange;

/**
 * Writes the audit log on its own thread, so that writes wait for the file only if the queue is
 * full. Any thread may add entries.
 */
public final class AuditLog implements AuditTrail, AutoCloseable {
    /** ZooKeeper's logger name, which existing logging configurations use. */
    public static final String LOGGER = "org.apache.zookeeper.audit.Slf4jAuditLogger";

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

    private static final int ENTRY_BYTES = 128;

    /** The batching delay: waking the thread costs more than writing an entry. */
    private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final String SUCCESS = "success";
    private static final String FAILURE = "failure";
    private static final AuditEntry END =
            new AuditEntry(0, "", List.of(), null, new AskedChange("", null, "", List.of()), "");

    private final boolean kept;
    private final BlockingQueue<AuditEntry> waiting = new LinkedBlockingQueue<>();
    private final int bytesMax;
    private final Semaphore room;
    private final Thread thread = new Thread(this::run, "zabra-audit");

    /**
     * Begins to write.
     *
     * @param kept false for no log: all that is added is dropped
     * @param waitingBytesMax the heap for entries that are not written yet
     */
    public AuditLog(boolean kept, long waitingBytesMax) {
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
            room.acquire(heapBytes(entry));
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
                taken.forEach(AuditLog::write);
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

    /** Returns when all that was added is written. */
    @Override
    public void close() {
        add(END);
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
