package zabra.network.quorum;

import zabra.peer.network.ElectionOptions;
import zabra.peer.network.LinkOptions;
import zabra.peer.network.NetworkOptions;
import zabra.peer.network.StrangerOptions;

/**
 * How this server listens for the others, and connects to them.
 *
 * @param listenOnAllIps listen on every address of the machine, not only on this server's own
 * @param bindAttempts to bind a port before the server gives up; 0: without end
 * @param bindPauseMillis between two of them
 * @param connectTimeoutMillis for a name to be resolved and a connection to be made
 * @param connections limits of the connections
 */
public record QuorumOptions(
        boolean listenOnAllIps,
        int bindAttempts,
        int bindPauseMillis,
        int connectTimeoutMillis,
        NetworkOptions connections) {
    /** The usual pause between two attempts to bind a port. */
    public static final int BIND_PAUSE_MILLIS = 1000;

    /**
     * ZooKeeper's values, and ours where it has none.
     *
     * @param silenceMillis {@code tickTime × syncLimit}
     * @param messageBytesMax as in {@link LinkOptions}
     */
    public static QuorumOptions defaults(int silenceMillis, int messageBytesMax) {
        return new QuorumOptions(
                false,
                3,
                BIND_PAUSE_MILLIS,
                5000,
                new NetworkOptions(
                        new StrangerOptions(64, silenceMillis),
                        new StrangerOptions(64, silenceMillis),
                        new ElectionOptions(false, 5000, silenceMillis, 100, 3000, 64),
                        new LinkOptions(
                                1024,
                                messageBytesMax,
                                64L << 20,
                                256L << 20,
                                8L << 20,
                                silenceMillis)));
    }
}
