package zabra.peer.exchange;

import java.util.List;
import zabra.peer.access.AccessControl;
import zabra.peer.access.ClientAccess;
import zabra.peer.limits.Limit;
import zabra.peer.load.ClientInfo;
import zabra.peer.output.Backlog;
import zabra.peer.output.EventBlock;
import zabra.peer.tenant.ClientLimits;
import zabra.peer.tenant.Resource;
import zabra.protocol.Id;
import zabra.protocol.Zxid;
import zabra.tree.session.SessionTracker;
import zabra.tree.watch.EventType;
import zabra.tree.watch.Watcher;

/**
 * A client's connection as the replica sees it. Everything that it asks of the connection goes
 * through the mailbox of its lane.
 */
public final class ClientHandle implements Watcher {
    /** The connection itself. Only its lane calls it, unless a method says otherwise. */
    public interface Connection {
        /** The replica has finished one request. */
        void completed(int requestBytes);

        /** Counts one reply. {@link #deliver} brings its bytes, perhaps with those of the next. */
        void countReply(int bytes, int latencyMillis);

        /** Sends output of the replica: the bytes, and then {@code rest}. */
        void deliver(
                OutputBatch.Kind kind,
                byte[] bytes,
                int offset,
                int length,
                int latencyMillis,
                List<Backlog.Entry> rest);

        /** Closes the connection at once, because it has reached a limit. */
        void disconnect(Limit limit);

        /** Any thread. */
        List<Id> identities();

        /** The client's address and port. Any thread. */
        String remoteAddress();

        /** Any thread. */
        ClientInfo info();
    }

    /** For {@link #ownerSince}, while the server does not know the zxid. */
    public static final long NOT_YET = Long.MAX_VALUE;

    final Connection connection;
    private final Mailbox mailbox;
    private final ClientLimits limits = new ClientLimits();

    /** The last section of this connection in the lane's batch, if it has events. */
    EventBlock.Selection openEvents;

    private long peakWeight;
    private boolean used;
    private boolean keeperForm;
    private boolean gone;
    private boolean aborted;
    private boolean replaced;
    private boolean moveRecorded;
    private SessionTracker.Session sessionBeforeLogin;
    private int movesBeforeLogin;
    private int timeoutBeforeLoginMillis;
    private boolean readOnlyBeforeLogin;
    private volatile long ownerSince;
    private volatile boolean local;
    private volatile long sessionId;
    private volatile SessionTracker.Session session;
    private volatile ClientAccess access;

    public ClientHandle(Connection connection, Mailbox mailbox) {
        this.connection = connection;
        this.mailbox = mailbox;
    }

    @Override
    public List<Id> identities() {
        return connection.identities();
    }

    public String remoteAddress() {
        return connection.remoteAddress();
    }

    public ClientInfo info() {
        return connection.info();
    }

    /** The lane has answered or passed on a request. */
    public void setUsed() {
        // The lane and the replica share this object. A write would take it from the other core.
        if (!used) {
            used = true;
        }
    }

    /** Chooses Keeper's form of multiRead, if this is the first request. */
    public void askForKeeperForm() {
        keeperForm |= !used;
    }

    public boolean hasKeeperForm() {
        return keeperForm;
    }

    public ClientLimits limits() {
        return limits;
    }

    /** What the present rules mean for these identities of the client. Any thread. */
    public ClientAccess access(AccessControl control, List<Id> identities) {
        ClientAccess known = access;
        if (known == null || !known.isFor(identities)) {
            known = control.of(identities);
            access = known;
        }
        return known;
    }

    /** The rules have changed. An idle connection must not keep the old ones in the heap. */
    public void forgetAccess() {
        access = null;
    }

    @Override
    public void watchCounted(String path, int change) {
        limits.count(Resource.WATCHES, path, change);
    }

    @Override
    public void setPeakWeight(long bytes) {
        peakWeight = bytes;
    }

    @Override
    public long peakWeight() {
        return peakWeight;
    }

    /** 0 before the session is open. */
    @Override
    public long sessionId() {
        return sessionId;
    }

    /** Null before the session is open. */
    public SessionTracker.Session session() {
        return session;
    }

    /** The replica has opened the session. The client is told by the batch that follows. */
    public void attached(SessionTracker.Session opened, boolean isLocal) {
        local = isLocal;
        sessionId = opened.id();
        session = opened;
    }

    /** The client gets its ConnectResponse now, and its session after the login. */
    public void answeredBeforeLogin(
            SessionTracker.Session current, int timeoutMillis, boolean readOnly) {
        timeoutBeforeLoginMillis = timeoutMillis;
        sessionBeforeLogin = current;
        movesBeforeLogin = current.moves();
        readOnlyBeforeLogin = readOnly;
    }

    /** The session of {@link #answeredBeforeLogin}; 0 for none. */
    public long sessionIdBeforeLogin() {
        return sessionBeforeLogin == null ? 0 : sessionBeforeLogin.id();
    }

    /** The timeout in the ConnectResponse before the login. */
    public int timeoutBeforeLoginMillis() {
        return timeoutBeforeLoginMillis;
    }

    /** Whether the ConnectResponse before the login has said that the server is read-only. */
    public boolean wasReadOnlyBeforeLogin() {
        return readOnlyBeforeLogin;
    }

    /**
     * Whether the session has moved to another connection since {@link #answeredBeforeLogin}. The
     * client may then have given up this connection.
     *
     * @param current the session as this server knows it now; null if the session has ended
     * @param ownMoves how many of the counted moves belong to this connection
     */
    @SuppressWarnings("ReferenceEquality") // Another object has another count.
    public boolean isOvertaken(SessionTracker.Session current, int ownMoves) {
        return sessionBeforeLogin != null
                && (current != sessionBeforeLogin || current.moves() - movesBeforeLogin > ownMoves);
    }

    /** Whether only this server knows the session. No leader can expire it. Any thread. */
    public boolean isLocal() {
        return local;
    }

    /** The replica has learned that the socket is closed. */
    public void setGone() {
        gone = true;
    }

    public boolean isGone() {
        return gone;
    }

    /** The batch to which the replica writes its output for this client. */
    public OutputBatch batch() {
        return mailbox.batch();
    }

    /** Closes the connection when the lane reaches this point of the batch. */
    public void abort() {
        aborted = true;
        batch().mark(this, OutputBatch.Kind.ABORT);
    }

    /** Whether the replica has ended it. Its remaining requests must not be executed. */
    public boolean isAborted() {
        return aborted;
    }

    /**
     * All writes of the session's older connections are at or before this zxid, and all writes of
     * this one follow it. Replies wait until it is applied. 0 for a new session. Any thread.
     */
    public long ownerSince() {
        return ownerSince;
    }

    /**
     * @param recorded whether that transaction records the move
     */
    public void setOwnerSince(long zxid, boolean recorded) {
        ownerSince = zxid;
        moveRecorded = recorded;
    }

    /**
     * Whether the leader that made this transaction has recorded the move to this connection. It
     * would then also record a move away from it, before it refuses a write.
     */
    boolean isKnownToLeaderOf(long zxid) {
        return moveRecorded && Zxid.epoch(ownerSince) == Zxid.epoch(zxid);
    }

    /** The session has moved to a newer connection. This one may read, but not write. */
    public void setReplaced() {
        replaced = true;
    }

    public boolean isReplaced() {
        return replaced;
    }

    /** Closes the connection soon, because it has reached a limit. */
    public void disconnect(Limit limit) {
        mailbox.execute(() -> connection.disconnect(limit));
    }

    @Override
    public void event(EventType type, String path, long zxid) {
        batch().event(this, type, path, zxid);
    }
}
