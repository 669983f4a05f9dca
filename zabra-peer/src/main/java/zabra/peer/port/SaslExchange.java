package zabra.peer.port;

import java.util.List;
import zabra.protocol.Id;

/** The server's side of a client's SASL exchange. Only the connection's lane thread calls it. */
public interface SaslExchange {
    /**
     * Processes a token of the client. After {@link Accepted} the next token begins a new exchange.
     *
     * @param token may be empty, never null
     */
    Answer take(byte[] token);

    /** The result of a token. */
    sealed interface Answer {}

    /** The exchange continues: the client must answer this token. */
    record Challenge(byte[] token) implements Answer {}

    /**
     * The client has authenticated.
     *
     * @param token the last one of the mechanism; null if it has none
     * @param identities are added to those of the connection
     */
    record Accepted(byte[] token, List<Id> identities) implements Answer {}

    /**
     * The client has not authenticated.
     *
     * @param why for the operator; the client is never told
     * @param tolerated whether it may stay, without a SASL identity
     */
    record Refused(String why, boolean tolerated) implements Answer {}
}
