package zabra.client.session;

import java.net.InetSocketAddress;
import java.util.List;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a session.
 *
 * @param timeoutMillis the session timeout to ask for
 * @param connectionWaitMillis how long a request waits for a connection
 * @param requestTimeoutMillis how long a request may take in total
 * @param silenceMillis how long a server may be silent; 0 for the default
 * @param readOnly whether a server without a quorum is acceptable
 * @param sasl null for no login
 * @param saslRequired whether a server without SASL ends the session
 * @param key the session to resume, or {@link SessionKey#NONE}
 */
public record SessionOptions(
        List<Address> servers,
        int timeoutMillis,
        long connectionWaitMillis,
        long requestTimeoutMillis,
        long silenceMillis,
        boolean readOnly,
        @Nullable SaslSource sasl,
        boolean saslRequired,
        SessionKey key) {
    /** Starts a SASL login. It may wait for the network. */
    public interface SaslSource {
        SaslClient begin(InetSocketAddress server) throws SaslException;
    }
}
