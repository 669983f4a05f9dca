package zabra.peer.exchange;

/**
 * The step of opening a session. If the server requires a login, a returning client takes two
 * steps, because it logs in only after the ConnectResponse. Anybody can compute a session's
 * password, so the password alone must not take the session from its owner.
 */
public enum OpenStep {
    /** The client gets its session and the ConnectResponse. */
    WHOLE,
    /** The client gets the ConnectResponse. The session stays where it is. */
    BEFORE_LOGIN,
    /** The client has logged in, and gets its session. */
    AFTER_LOGIN
}
