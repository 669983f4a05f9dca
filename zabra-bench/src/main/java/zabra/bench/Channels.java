package zabra.bench;

import java.nio.channels.SelectionKey;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import zabra.protocol.CertificateHosts;

/** Makes the plain or TLS 1.3 channels of one thread. */
public final class Channels {
    /**
     * Each costs this thread as much as the server: of thousands at once, all would take longer
     * than servers wait for a handshake.
     */
    private static final int TLS_HANDSHAKES_MAX = 200;

    private final SSLContext context;
    private final TlsChannel.Room room;
    private final boolean verifiesHostName;

    /** Uses plain text if {@code tls} is empty. */
    public Channels(Optional<SSLContext> tls, boolean verifiesHostName) {
        context = tls.orElse(null);
        room = context == null ? null : TlsChannel.Room.make();
        this.verifiesHostName = verifiesHostName;
    }

    /** How many connections of a crowd may be in their handshake at a time. */
    public int handshakesMax() {
        return context == null ? Integer.MAX_VALUE : TLS_HANDSHAKES_MAX;
    }

    /**
     * Wraps a connected socket that does not block.
     *
     * @param host as the server's certificate must name it
     * @param client a number for whom the connection stands: only connections of the same one take
     *     up an earlier TLS session, as if each client were a process of its own
     */
    public StreamChannel on(SelectionKey key, String host, int client) {
        if (context == null) {
            return new PlainChannel(key);
        }
        // The JDK looks up earlier sessions by host and port, and uses the port for nothing else.
        SSLEngine engine = context.createSSLEngine(host, client);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        boolean ownCheck = verifiesHostName && CertificateHosts.needsOwnCheck(host);
        parameters.setEndpointIdentificationAlgorithm(
                verifiesHostName && !ownCheck ? "HTTPS" : null);
        engine.setSSLParameters(parameters);
        return new TlsChannel(engine, new PlainChannel(key), room, ownCheck);
    }
}
