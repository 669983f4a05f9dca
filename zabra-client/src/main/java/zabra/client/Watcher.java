package zabra.client;

/** Receives changes of znodes. */
@FunctionalInterface
public interface Watcher {
    /**
     * A znode has changed. The client's event thread calls this in the order of the changes, and
     * before it completes later replies. The method may wait for replies.
     */
    void onEvent(WatchEvent event);

    /**
     * The session's state has changed while this watcher was set. After a {@linkplain
     * SessionState#isFinal final} state no event will come.
     */
    default void onSessionState(SessionState state) {}
}
