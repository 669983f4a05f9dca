package zabra.client.session;

import zabra.protocol.ConnectResponse;

/** The id and password with which a client returns to its session. */
public record SessionKey(long id, byte[] password) {
    /** Asks for a new session. */
    public static final SessionKey NONE =
            new SessionKey(0, new byte[ConnectResponse.PASSWORD_LENGTH]);
}
