package zabra.client.session;

import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** The client's side of one SASL login. Its steps may wait for Kerberos. */
public final class SaslExchange {
    private static final byte[] EMPTY = {};

    private final SaslClient client;
    private boolean complete;

    public SaslExchange(SaslClient client) {
        this.client = client;
    }

    public byte[] firstToken() throws SaslException {
        return client.hasInitialResponse() ? client.evaluateChallenge(EMPTY) : EMPTY;
    }

    /**
     * The answer to a challenge; null when the exchange is over. A server without SASL sends no
     * challenge.
     */
    public byte @Nullable [] nextToken(byte @Nullable [] challenge) throws SaslException {
        byte[] token =
                challenge == null || client.isComplete()
                        ? null
                        : client.evaluateChallenge(challenge);
        if (token == null) {
            complete = client.isComplete();
            client.dispose();
        }
        return token;
    }

    /** Whether the exchange has ended with a login. */
    boolean isComplete() {
        return complete;
    }
}
