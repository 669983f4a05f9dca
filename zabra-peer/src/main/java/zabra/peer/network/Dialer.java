package zabra.peer.network;

import java.util.List;
import zabra.protocol.quorum.PeerAddress;

/** Connects to other servers. Loop only. */
public interface Dialer {
    /** The problem if the host answers, and nothing listens on the port. */
    String REFUSED = "connection refused";

    /**
     * Connects to all these addresses at once, and keeps the first connection. Names are resolved
     * each time.
     *
     * @param outcome gets the result once, never before this call returns, and within the connect
     *     timeout after the last answer of DNS
     */
    void dial(List<PeerAddress> addresses, Outcome outcome);

    /**
     * The same for a server that is configured under another host name. Its certificate and its
     * Kerberos principal have that name.
     */
    default void dialAs(String name, List<PeerAddress> addresses, Outcome outcome) {
        dial(addresses, outcome);
    }

    /** The result of an attempt to connect. */
    interface Outcome {
        void connected(Wire wire);

        /**
         * @param problem why there is no connection, for operators
         */
        void failed(String problem);

        /** An address or DNS has not answered in time, so the server may still be there. */
        default void timedOut(String problem) {
            failed(problem);
        }

        /** Each host has answered that nothing listens on the port. */
        default void refused() {
            failed(REFUSED);
        }
    }

    /** Whether a host has this numeric address, as far as that is known without waiting. */
    default boolean hasAddress(String host, String address) {
        return host.equals(address);
    }

    /** Whether DNS has answered for this host, with or without an address. */
    default boolean hasLookedUp(String host) {
        return true;
    }
}
