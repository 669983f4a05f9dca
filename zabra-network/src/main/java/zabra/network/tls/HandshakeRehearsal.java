package zabra.network.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/**
 * Runs handshakes in memory between two ends that both have the server's key, and encrypts. The JVM
 * thus compiles the cryptography before a crowd of clients needs it. One thread uses an instance.
 */
public final class HandshakeRehearsal {
    /** TLS 1.2 needs two round trips and a half. */
    private static final int ROUND_TRIPS = 3;

    private static final int BUFFER_BYTES = 64 << 10;

    /** The JVM counts calls and not bytes, so short records do as well as long ones. */
    private static final int RECORD_BYTES = 256;

    private final TlsContext real;
    private final SSLContext context;
    private final ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
    private final ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
    private final ByteBuffer data = ByteBuffer.allocate(BUFFER_BYTES);

    /** The server's end of the last handshake. */
    private SSLEngine server;

    public HandshakeRehearsal(TlsContext real) throws TlsException {
        this.real = real;
        this.context = real.trustingItself();
    }

    /**
     * Runs one whole handshake.
     *
     * @throws SSLException if it fails or does not finish
     */
    public void runOne() throws SSLException {
        // An engine without a host resumes no session.
        SSLEngine client = engine(true);
        server = engine(false);
        toServer.clear();
        toClient.clear();
        for (int i = 0; i < ROUND_TRIPS; i++) {
            answer(client, toClient, toServer);
            answer(server, toServer, toClient);
        }
        if (server.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            throw new SSLException("the handshake in memory has not finished");
        }
    }

    /**
     * Encrypts short records at the server's end of the last handshake.
     *
     * @return the encrypted bytes
     */
    public long encrypt(int records) throws SSLException {
        // The output of a connection is in direct buffers, for which the JDK has its own code.
        ByteBuffer plain = ByteBuffer.allocateDirect(RECORD_BYTES);
        long bytes = 0;
        for (int i = 0; i < records; i++) {
            bytes += server.wrap(plain.clear(), toClient.clear()).bytesConsumed();
        }
        return bytes;
    }

    private SSLEngine engine(boolean isClient) throws SSLException {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(isClient);
        SSLParameters parameters = real.parameters(engine.getSSLParameters());
        parameters.setWantClientAuth(!isClient);
        engine.setSSLParameters(parameters);
        engine.beginHandshake();
        return engine;
    }

    /** Reads all that has come, and writes the answer. */
    private void answer(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        in.flip();
        for (boolean moves = true; moves; ) {
            moves =
                    switch (engine.getHandshakeStatus()) {
                        case NEED_TASK -> {
                            engine.getDelegatedTask().run();
                            yield true;
                        }
                        case NEED_WRAP -> engine.wrap(data.limit(0), out).bytesProduced() > 0;
                        default ->
                                in.hasRemaining()
                                        && engine.unwrap(in, data.clear()).bytesConsumed() > 0;
                    };
        }
        in.clear();
    }
}
