package zabra.client.session;

import java.util.List;
import zabra.protocol.SetWatches;
import zabra.protocol.WatcherEvent;

/** What a session reports besides replies. */
public interface SessionEvents {
    /** Why a session is over. */
    enum End {
        EXPIRED,
        AUTH_FAILED,
        CLOSED
    }

    void onConnected(boolean readOnly);

    void onDisconnected(String reason);

    /** The last call. The remaining requests fail right after it. */
    void onEnded(End end, String reason);

    /**
     * The session has expired. Returns whether to open a new one; otherwise {@link #onEnded}
     * follows.
     */
    boolean onExpired(String reason);

    /** Whether the client holds or requests a lock. */
    boolean hasLocks();

    void onWatchEvent(WatcherEvent event, long zxid);

    /** Called at least 32 times in a session timeout, and ten times in a second. */
    void onTick();

    /** The watches to set on a new connection. The client knows the changes up to the zxid. */
    List<SetWatches> watches(long zxid);
}
